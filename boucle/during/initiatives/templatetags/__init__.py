"""Search template tags."""
