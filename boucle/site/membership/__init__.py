"""A commune on its group's site: its invitation, its name and legal notice, its archive and its departure."""
