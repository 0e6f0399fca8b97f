"""Set up a consultation before its first round: method, items and decision rule."""
