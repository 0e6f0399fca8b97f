"""Offline logging: entries are queued on the device, then synced automatically or imported from a file."""
