"""Actions that queue, send and receive SMS."""
