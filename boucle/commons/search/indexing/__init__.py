"""Maintain the search index: index rows, documents and terms of public contributions."""
