"""A crisis from start to close: its menu, overview, list to handle and shift handover."""
