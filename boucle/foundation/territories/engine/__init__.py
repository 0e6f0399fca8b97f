"""Pure computation on place names, coordinates and borders."""
