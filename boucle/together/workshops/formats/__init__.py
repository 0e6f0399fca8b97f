"""Preset steps and workshop formats."""
