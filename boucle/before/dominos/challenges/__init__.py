"""Challenges, in which a member of the public disputes a number in an inventory, such as a battery's duration."""
