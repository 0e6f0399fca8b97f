"""Automatic phone calls: providers, speech, and the dialer that rings whoever other packages list."""
