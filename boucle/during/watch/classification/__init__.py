"""Automatic classification of messages: type, urgency, topic and place. It orders the queue but never decides."""
