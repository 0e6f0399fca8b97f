"""Signals that tell higher packages about territories."""

from django.dispatch import Signal

territory_opened = Signal()  # sent in the transaction that opens it
addresses_loaded = Signal()
