"""The room's log: writing, correcting, acknowledging and resolving entries."""
