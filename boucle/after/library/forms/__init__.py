"""Shared forms of the library."""
