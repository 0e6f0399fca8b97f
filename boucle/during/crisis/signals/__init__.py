"""Incoming messages, their grouping into signals (one per reported event), and the triage queue."""
