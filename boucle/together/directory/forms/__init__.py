"""Directory forms: an actor's profile, and requests to other actors."""
