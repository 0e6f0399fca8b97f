"""Actions that create and change actors, ties and meetings."""
