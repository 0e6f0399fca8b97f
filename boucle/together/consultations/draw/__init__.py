"""Sortition: draw a panel by lot under quotas."""
