"""A plan's hazard zones and its map."""
