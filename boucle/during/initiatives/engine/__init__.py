"""Evaluate and normalise opening hours, without Django."""
