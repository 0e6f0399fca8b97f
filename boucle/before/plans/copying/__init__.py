"""Start a plan from the public parts of a neighbour's."""
