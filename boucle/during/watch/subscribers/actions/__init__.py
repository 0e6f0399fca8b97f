"""Writes about alert subscribers."""
