"""A crisis's tasks and field teams. A team has members without an account, streets, tasks and one private link."""
