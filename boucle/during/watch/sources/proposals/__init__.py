"""Propose a scenario when one of its triggers is met. A person decides; nothing is activated automatically."""
