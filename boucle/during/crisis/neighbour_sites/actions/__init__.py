"""Set up and poll neighbouring sites; exchange resource requests with them."""
