"""Welfare call campaigns to isolated people during a heat wave, a cold spell or an outage."""
