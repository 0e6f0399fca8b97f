"""Pass a signal, a request for help or a person to another crisis room, and offer what has no commune to every room."""
