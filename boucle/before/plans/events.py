"""Signals for the packages above this one."""

from django.dispatch import Signal

# Sent inside the transaction, the first time that an exercise plays an inject, with `played`.
inject_played = Signal()
