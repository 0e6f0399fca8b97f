"""Inventory file import and export."""
