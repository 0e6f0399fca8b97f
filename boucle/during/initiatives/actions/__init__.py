"""Write operations on initiatives."""
