"""Matching algorithms and text checks, without Django."""
