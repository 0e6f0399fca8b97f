"""Subcommands of `boucle recompute`."""
