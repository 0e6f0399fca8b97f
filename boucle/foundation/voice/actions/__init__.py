"""Queue, place and end calls."""
