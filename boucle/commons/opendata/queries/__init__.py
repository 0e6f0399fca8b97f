"""Open data reads."""
