"""The debrief of a crisis, the lessons that it starts, and its after-action report."""
