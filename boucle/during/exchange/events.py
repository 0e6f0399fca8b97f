"""Django signals that the exchange app sends to the apps that depend on it."""

from django.dispatch import Signal

# Sent inside the transaction with `territory`, `situation` (may be None) and `summary` (free of personal data).
danger_reported = Signal()

# Sent inside the transaction with `campaign`, when every callee has been called at least once, even without an answer.
everybody_called = Signal()
