"""Closing a situation with everything that is still open in view, and reopening it."""
