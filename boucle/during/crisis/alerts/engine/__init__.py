"""Pure computation on alerts: translated phrases, the orders that words give, and texts to paste. No Django."""
