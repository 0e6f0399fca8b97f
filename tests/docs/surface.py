"""The public surface of the running code, in the format of the files in `released/`: one fact per line."""

import argparse
import inspect
import pkgutil
import re
from pathlib import Path

from django.core.management import get_commands, load_command_class
from django.urls import URLResolver, get_resolver

from boucle.commons.opendata.api import openapi_schema
from boucle.commons.opendata.exports import columns
from boucle.foundation.lifecycle import registry

ROOT = Path(__file__).resolve().parents[2]


def list_commands():
    for name, app in get_commands().items():
        if app.startswith("boucle."):
            yield from _list_arguments(name, load_command_class(app, name).create_parser("boucle", name))


def _list_arguments(command, parser):
    yield command
    position = 0
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            for name, subparser in action.choices.items():
                yield from _list_arguments(f"{command} {name}", subparser)
            continue
        position += not action.option_strings
        for name in action.option_strings or [f"argument {position}"]:
            yield f"{command} {name}"
            yield from (f"{command} {name}={choice}" for choice in action.choices or ())
            if action.required and action.nargs not in ("*", "?"):
                yield f"{command} requires {name}"


def list_routes(patterns=None, prefix="/"):
    for route in get_resolver().url_patterns if patterns is None else patterns:
        path = prefix + re.sub(r"\(\?P<.*?\)|<.*?>", "*", str(route.pattern)).strip("^$").replace("\\.", ".")
        yield from list_routes(route.url_patterns, path) if isinstance(route, URLResolver) else [path]


def list_api():
    schema = openapi_schema.build_schema()
    for path, operations in schema["paths"].items():
        for method, operation in operations.items():
            name = f"{method.upper()} {re.sub('{.*?}', '*', path)}"
            yield name
            for parameter in operation.get("parameters", ()):
                if parameter["in"] != "path":
                    yield f"{name} {parameter['in']} {parameter['name']}"
                    if parameter.get("required"):
                        yield f"{name} requires {parameter['name']}"
    for name, component in schema["components"]["schemas"].items():
        yield name
        for field, details in component.get("properties", {}).items():
            yield f"{name}.{field}"
            yield from (f"{name}.{field}={value}" for value in details.get("items", details).get("enum", ()))
        if name.startswith("Proposal"):
            yield from (f"{name} requires {field}" for field in component.get("required", ()))


def list_settings():
    """Those that are both documented and read."""
    documented = re.findall(r"^\| `([A-Z_]+)`", (ROOT / "docs/reference/settings.md").read_text("utf-8"), re.M)
    source = "".join(path.read_text("utf-8") for path in (ROOT / "config").glob("*.py"))
    return [name for name in documented if f'"{name}"' in source]


def list_exports():
    yield from (f"every kind: {column.name}" for column in columns.SHARED_COLUMNS)
    yield from (f"{kind.code}: {column.name}" for kind in registry.KINDS.values() for column in kind.columns)
    yield from (f"csv: column {number:03} is {column.name}" for number, column in enumerate(columns.list_columns(), 1))


def list_engine_calls(names):
    for name in names:
        target = pkgutil.resolve_name(name)
        yield name
        for position, parameter in enumerate(inspect.signature(target).parameters.values() if callable(target) else ()):
            place = "" if parameter.kind == parameter.KEYWORD_ONLY else f" in place {position + 1}"
            yield f"{name} takes {parameter.name}{place}"
            if parameter.default is parameter.empty and parameter.kind != parameter.VAR_KEYWORD:
                yield f"{name} requires {parameter.name}"
