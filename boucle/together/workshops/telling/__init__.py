"""Demo workshops."""
