"""SMS: gateway backends, the outgoing queue, delivery receipts and incoming messages."""
