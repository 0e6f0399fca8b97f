"""Volunteers as dispatchers see them: identity, verification, history and suspension."""
