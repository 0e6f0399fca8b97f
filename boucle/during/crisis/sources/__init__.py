"""Watched sources: feeds, Mastodon, external alerts and message files."""
