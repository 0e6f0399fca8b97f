"""Shared view code of the lessons app."""
