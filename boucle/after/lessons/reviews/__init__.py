"""Reviews of an event, and printable debrief formats."""
