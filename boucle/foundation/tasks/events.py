"""Django signals that higher-level packages listen to."""

from django.dispatch import Signal

# Sent with `task` and `user` when a task is done or dropped, inside the transaction. `user` is None for a private link.
task_ended = Signal()

# Sent with `task` and the `step` number when a user assigns a task to somebody else, inside the transaction.
task_assigned = Signal()

# Sent with `task`, `note` and, if a member wrote it, `user`, when a note on a situation's task may report a danger.
danger_noted = Signal()

# Sent for every step after a task's creation, inside the transaction. The arguments are `task`, `source` (its former
# status), `user` and `note`.
task_changed = Signal()

# Sent with `task`, `user` and the posted `data` after a form has finished a task, for the fields that other packages
# add to that form. `user` is None for a private link.
finish_posted = Signal()
