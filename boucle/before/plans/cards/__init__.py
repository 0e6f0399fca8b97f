"""Turn the steps of action cards into measures that scenarios can use."""
