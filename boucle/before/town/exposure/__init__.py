"""The hazard zones of a town, who is in them, and its past disasters."""
