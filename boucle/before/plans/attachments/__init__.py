"""Files attached to a plan."""
