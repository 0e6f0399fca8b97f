"""The one form of a crisis, for residents and for staff: what is happening, where, to whom and how many."""
