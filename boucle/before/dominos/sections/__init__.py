"""Runs attached to plan sections."""
