"""Results code shared by all methods: the report, its checklist and downloads."""
