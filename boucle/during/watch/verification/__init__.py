"""Verification of signals, from reported to confirmed or denied, and the public notices that result."""
