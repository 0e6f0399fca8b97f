"""The board on which dispatchers (staff) follow up every request for help."""
