"""Parse files into tables of columns and rows, without Django."""
