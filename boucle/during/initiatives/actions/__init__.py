"""Writes of initiatives; each takes keyword arguments and is atomic."""
