"""Submit, read, list and revise library articles."""
