"""Classify and cluster messages, without Django."""
