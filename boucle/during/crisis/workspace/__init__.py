"""The workspace of a crisis: its start page, its menu, its tasks and its field staff."""
