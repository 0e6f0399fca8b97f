"""One event in several communes: their rooms as their group sees them, and the emergencies that reach it."""
