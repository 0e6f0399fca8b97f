"""Queries on initiatives: content, formatted hours, filters and page data."""
