"""Mutation testing, run by hand: see CONTRIBUTING.md."""
