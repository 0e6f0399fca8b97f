"""Parsers for external content: feeds, CAP alerts, Mastodon responses and feed links in HTML pages."""
