"""Signals for the packages above this one."""

from django.dispatch import Signal

# Sent inside the transaction with `territory`, `situation` (may be None) and `summary` (free of personal data).
danger_reported = Signal()
