"""Signals for the packages above."""

from django.dispatch import Signal

# The default connection holds a backup's rows, and nobody else can write to them yet. Arguments: `made_at`, and
# `has_laptop`, which is True if the administrator says that a standby laptop was paired after the backup.
restoring = Signal()
replacing = Signal()  # a backup's rows are about to be copied into PostgreSQL's tables
encrypting = Signal()  # at start-up: encrypt the secrets that an earlier release stored in clear
