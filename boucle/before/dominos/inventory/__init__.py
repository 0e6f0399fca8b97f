"""Inventories: their services, dependencies, measures and schedules."""
