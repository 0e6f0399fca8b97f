"""Subcommands of `boucle recompute`, one module each.

A module defines `HELP`, `add_arguments(parser)` and `run(options)`, which returns the JSON to print and raises
CommandError on bad input.
"""
