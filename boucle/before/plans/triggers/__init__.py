"""Triggers: the warning levels and water heights at which a scenario is suggested."""
