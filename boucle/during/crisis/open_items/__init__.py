"""List the unresolved items of all apps, and notify staff of those that nobody attends to."""
