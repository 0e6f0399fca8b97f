"""Close a situation after reviewing everything still open, and reopen it."""
