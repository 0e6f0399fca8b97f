"""Import a list from a file: worksheet, columns, preview, row report and undo. It has no table of its own."""
