"""Notebooks, which are curated collections of contributions arranged in chapters."""
