"""Lists of one kind of contribution: filters, pagination and map clusters."""
