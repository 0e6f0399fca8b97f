"""A crisis's tasks, field teams and equipment. A team has members without an account."""
