"""Compute which actors match, without database access."""
