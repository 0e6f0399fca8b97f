"""Shared formatting of times, amounts, and inventory values with their sources."""
