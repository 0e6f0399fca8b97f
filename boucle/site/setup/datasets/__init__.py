"""Borders, risks, addresses and streets of the open territories, loaded in the background."""
