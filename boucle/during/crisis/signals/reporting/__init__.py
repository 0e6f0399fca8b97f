"""Residents' reports: a form that needs no account, and a private page to follow the outcome."""
