"""Which pages exist in which language, and how a visitor gets theirs."""
