"""Template tags and filters of the plans app."""
