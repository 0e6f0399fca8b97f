"""Django signals through which the mutual aid app informs higher-level apps, such as the crisis room."""

from django.dispatch import Signal

# Sent inside the transaction with `territory`, `situation` (may be None) and `summary` (free of personal data).
danger_reported = Signal()

# Sent with `campaign` once every callee has been tried, whether or not they answered. Sent inside the transaction.
everybody_called = Signal()

# Sent with the `people` of one territory's register who were added or saved, inside the transaction.
people_saved = Signal()

# Sent with `need` when a member has entered it or its author has revised it, inside the transaction.
need_described = Signal()

# Sent with `need` just before it is erased, inside the transaction.
need_erasing = Signal()
