"""Participants, who join with a code and a nickname."""
