"""Runs (simulations of an outage schedule) attached to plan sections."""
