"""Start a plan from an existing document, or from a neighbour's plan."""
