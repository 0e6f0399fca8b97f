"""The steps of action cards, as tasks of scenarios."""
