"""Moderation views: queue, item, decision, dashboard and situations."""
