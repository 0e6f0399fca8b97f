"""Django signals that the exchange app sends to the apps that depend on it."""

from django.dispatch import Signal

# Sent inside the transaction with `territory`, `situation` (may be None) and `summary` (free of personal data).
danger_reported = Signal()

# Sent inside the transaction with `campaign`, once each of its people has been called, whether or not they answered.
everybody_called = Signal()
