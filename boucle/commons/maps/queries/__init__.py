"""Map data: the background, street tiles, and a list's pins and clusters."""
