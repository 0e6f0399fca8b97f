"""Django signals that this app sends to the apps that depend on it."""

from django.dispatch import Signal

# Sent inside the transaction of an action that belongs in the crisis log, with `situation`, `text` and `user` (None if
# no member acted). The text must name no resident, because log entries are never deleted.
action_recorded = Signal()
