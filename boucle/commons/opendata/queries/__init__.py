"""Queries of the open data app."""
