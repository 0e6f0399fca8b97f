"""Circles: private groups of neighbours (a building, a street, a village), joined with a code."""
