"""Demo data for the exchange."""
