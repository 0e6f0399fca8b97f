"""Votes and straw polls: counts, quorum and verdict."""
