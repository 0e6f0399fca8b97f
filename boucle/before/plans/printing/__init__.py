"""Printable and offline versions of a plan."""
