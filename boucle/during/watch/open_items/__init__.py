"""Everything unresolved, across packages: one query for the pages that list it, and its escalation to staff."""
