"""Classify messages by type, urgency, topic and place. Staff can override every result."""
