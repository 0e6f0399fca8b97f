"""The formats of the open data."""
