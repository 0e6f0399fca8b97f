"""Moderation exports. Those that include non-public rows require the export right."""
