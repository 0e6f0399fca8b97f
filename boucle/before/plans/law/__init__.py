"""Legal requirements of a plan: checklists, the sections that cover them, and deadlines."""
