"""The living lab: a standing panel, its invitations, and what changed as a result."""
