"""The crisis team: its tasks, and the field staff who work without an account."""
