"""Moderation reads: queue, diffs and statistics."""
