"""View code shared by every kind of contribution."""
