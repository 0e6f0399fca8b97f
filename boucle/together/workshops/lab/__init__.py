"""The living lab: a standing panel, its invitations, its own subjects, and what changed as a result."""
