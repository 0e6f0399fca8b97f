"""Bibliographic references: import, citation and link checking."""
