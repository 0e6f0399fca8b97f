"""Equipment and teams: available, committed or out of service."""
