"""Shelters: opening, public listing, and the register of households."""
