"""Queries on testimonies and lessons."""
