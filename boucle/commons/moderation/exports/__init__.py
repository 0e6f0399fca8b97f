"""Moderation exports, some with non-public rows that need the export right."""
