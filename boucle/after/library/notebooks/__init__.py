"""Watch notebooks: contributions curated by editors, in chapters."""
