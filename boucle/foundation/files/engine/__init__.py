"""Parse files into tables, without Django: bytes, then lines of cells, then columns and rows."""
