"""Write operations of the library."""
