"""Crisis preparation: emergency plans and cascading failure simulation."""
