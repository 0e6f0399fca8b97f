"""Notices: verified information, worded by staff for the public."""
