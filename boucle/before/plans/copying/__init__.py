"""Start a plan by copying the public parts of a neighbouring town's plan."""
