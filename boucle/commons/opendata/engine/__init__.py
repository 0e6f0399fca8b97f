"""Pure functions that guess the meaning of a file's columns and normalise its rows."""
