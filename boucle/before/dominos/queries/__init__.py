"""Shared formatting of times, amounts and sourced figures."""
