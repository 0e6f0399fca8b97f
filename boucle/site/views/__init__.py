"""Home, static and error pages."""
