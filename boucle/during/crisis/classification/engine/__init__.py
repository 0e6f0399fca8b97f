"""A linear text classifier and place-name extraction, independent of Django."""
