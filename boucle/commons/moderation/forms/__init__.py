"""Forms of referents and coordinators."""
