"""Alerts sent to residents: sign-up, targeting, sending and call lists."""
