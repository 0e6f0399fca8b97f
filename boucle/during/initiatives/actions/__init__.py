"""Write operations on initiatives. Each takes keyword arguments and is atomic."""
