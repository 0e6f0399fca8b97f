"""Orders to residents: the alert that gives, widens or ends one is also its one approval."""
