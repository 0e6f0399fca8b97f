"""Pure matching of actors."""
