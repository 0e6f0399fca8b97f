"""Django signals that the exchange app sends to the apps that depend on it."""

from django.dispatch import Signal

# Sent inside the transaction with `territory`, `situation` (may be None) and `summary` (free of personal data).
danger_reported = Signal()

# Sent with `campaign` once every callee has been tried, whether or not they answered. Sent inside the transaction.
everybody_called = Signal()
