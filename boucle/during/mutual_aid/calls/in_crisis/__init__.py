"""Welfare calls to the people whom a crisis follows."""
