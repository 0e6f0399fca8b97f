"""Django signals that the plans app sends to the apps that depend on it."""

from django.dispatch import Signal

# Sent with `played` when an exercise first plays an inject, inside the transaction.
inject_played = Signal()

# Sent with `note` when a note is answered, accepted or declined, inside the transaction.
# `revisions` holds the numbers (before, after) if the section changed at once, and is None otherwise.
note_answered = Signal()
