"""Challenges, in which a member of the public disputes a figure in an inventory."""
