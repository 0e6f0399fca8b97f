"""Sweeps: each checks one kind of fault everywhere, on a list that it takes from the code."""
