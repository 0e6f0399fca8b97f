"""Moderation exports. Exporting rows that are not public requires the export right."""
