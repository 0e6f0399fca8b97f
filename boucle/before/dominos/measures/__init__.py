"""Mitigation measures."""
