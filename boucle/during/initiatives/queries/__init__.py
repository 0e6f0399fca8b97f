"""Reads of initiatives: content, formatted hours, filters and page data."""
