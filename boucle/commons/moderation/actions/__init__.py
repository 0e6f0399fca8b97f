"""Write operations of referents and coordinators."""
