"""The workspace of a crisis: its start page and its menu."""
