"""Start a plan from an existing document."""
