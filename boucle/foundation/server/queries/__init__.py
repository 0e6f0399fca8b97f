"""Health checks and diagnostics of the installation."""
