"""Shared view code of the library app."""
