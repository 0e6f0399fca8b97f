"""Signals that tell higher packages about territories."""

from django.dispatch import Signal

territory_opened = Signal()  # sent in the transaction that opens it
addresses_loaded = Signal()  # once the stored addresses have followed
addresses_upgraded = Signal()  # rows that an earlier release wrote may have arrived
addresses_read = Signal()  # stored addresses have new keys. The sender is their model. Arguments: ids.
# A commune changed what its group may do. Arguments: commune.
group_access_changed = Signal()
