"""Pages about alert subscribers."""
