"""Template filters of the lessons app."""
