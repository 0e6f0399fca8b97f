"""Queries on actors, their content, ties, requests and suggestions."""
