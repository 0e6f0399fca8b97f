"""Run a schedule against an inventory, and present its losses, causes, fairness and measures."""
