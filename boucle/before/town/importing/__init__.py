"""Import a list of contacts, places, equipment or risks from a file."""
