"""Scenarios proposed when a plan's trigger is met. A person decides; nothing is activated automatically."""
