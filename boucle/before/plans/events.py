"""Django signals that the plans app sends to the apps that depend on it."""

from django.dispatch import Signal

# Sent inside the transaction, the first time that an exercise plays an inject, with `played`.
inject_played = Signal()

# Sent inside the transaction when a note is answered, accepted or declined, with `note`.
note_answered = Signal()
