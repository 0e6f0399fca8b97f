"""Incoming messages: classified, grouped into signals, verified, and published as notices."""
