"""Pure functions that guess an import file's mapping and normalise its rows."""
