"""Django signals that higher-level packages listen to."""

from django.dispatch import Signal

# Sent inside the transaction, when a task is done or dropped, with `task` and `user` (None: through a private link).
task_ended = Signal()

# Sent inside the transaction, when somebody else gives a task to its owner, with `task` and `step` (its number).
task_assigned = Signal()

# Sent when a note about the task of a situation may mean that a life is in danger, with `task` and `note`.
danger_noted = Signal()

# Sent inside the transaction of every step after a task's creation, with `task`, `source` (its former status), `user`
# and `note`.
task_changed = Signal()
