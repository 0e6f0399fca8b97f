"""Queries shared by the parts of the exchange app."""
