"""Four planning approaches, and where people place them on two axes."""
