"""Writes of the SMS queue."""
