"""Writes of actors, ties and meetings."""
