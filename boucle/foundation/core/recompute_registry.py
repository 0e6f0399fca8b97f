"""Registry of `boucle recompute` subcommands, filled in each app's `ready()`.

Each is a module with `HELP`, `add_arguments(parser)` and `run(options)`, whose result is printed as JSON. Modules are
imported lazily because they load numerical libraries.
"""

from importlib import import_module
from typing import Any

subcommands: dict[str, str] = {}


def register(name: str, module: str) -> None:
    subcommands[name] = module


def load(name: str) -> Any:
    return import_module(subcommands[name])
