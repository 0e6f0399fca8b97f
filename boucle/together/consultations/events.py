"""Django signals that this app sends to the apps that depend on it."""

from django.dispatch import Signal

# Sent with `consultation`, inside the transaction that closes one of its rounds.
round_closed = Signal()
# Sent with `consultation`, inside the transaction that closes it for good, and so shows its results.
consultation_closed = Signal()
