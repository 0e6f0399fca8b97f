"""Set up and poll neighbouring sites; exchange requests with them and within a group."""
