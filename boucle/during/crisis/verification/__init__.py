"""Verify signals (groups of messages about one event) as true or false, and publish the verdicts as notices."""
