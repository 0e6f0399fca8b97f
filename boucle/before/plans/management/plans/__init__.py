"""Subcommands of `boucle plans`; each module defines HELP, add_arguments and run."""
