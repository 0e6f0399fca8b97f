"""Incoming messages, their grouping into signals, and the triage queue."""
