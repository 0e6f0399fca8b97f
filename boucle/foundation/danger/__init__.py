"""Detect messages that may mean a life is in danger: a form question and a text classifier."""
