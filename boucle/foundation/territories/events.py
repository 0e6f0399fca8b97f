"""Signals that tell higher packages about territories."""

from django.dispatch import Signal

territory_opened = Signal()  # sent in the transaction that opens it
addresses_loaded = Signal()
# A commune changed what its group may do. Arguments: commune.
group_access_changed = Signal()
