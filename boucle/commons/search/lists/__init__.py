"""Single-kind lists: filter parsing, pagination and map clusters."""
