"""Opinion maps: votes on statements, the resulting groups and their names."""
