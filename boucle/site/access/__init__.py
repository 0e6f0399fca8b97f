"""Who may use each route, and what read-only members are shown."""
