"""Template tags of the help directory."""
