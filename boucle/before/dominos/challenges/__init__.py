"""Public challenges to an inventory's figures."""
