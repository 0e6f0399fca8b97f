"""The debrief of a crisis, the lessons created from it, and the after-action report."""
