"""The map of actors: who does what in each phase, their links, and the gaps."""
