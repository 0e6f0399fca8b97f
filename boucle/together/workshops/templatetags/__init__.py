"""Template filters of workshops."""
