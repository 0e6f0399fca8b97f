"""Subscription views and the demo mailbox."""
