"""Propose a plan's scenario when a warning or a river height meets its trigger. Only a person can activate it."""
