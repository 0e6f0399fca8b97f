"""Outage schedules."""
