"""Signals for the packages above this one."""

from django.dispatch import Signal

# Sent inside the transaction, when a task is done or dropped, with `task` and `user` (None: through a private link).
task_ended = Signal()
