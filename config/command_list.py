"""The text of `boucle --help`. It reads the source, as loading Django is slow and creates the data folder."""

import ast
from collections.abc import Iterator
from pathlib import Path

from config.environment import ROOT

GROUPS = {
    "Get started": "start demo doctor",
    "Run a server": "deploy serve work backup restore upgrade maintenance export box",
    "Accounts and messages": "member link apikey testemail undelivered sms",
    "Load data": "territories addresses basemap risks import themes danger embeddings",
    "Check and repair": "history recompute reindex clock migrate",
    "Generate the documentation": "reference lifecycle plans",
}
COMMAND_FILES = ("boucle/*/management/commands/*.py", "boucle/*/*/management/commands/*.py")


def iter_lines() -> Iterator[str]:
    files = {path.stem: path for pattern in COMMAND_FILES for path in ROOT.glob(pattern)}
    yield "boucle COMMAND, or boucle COMMAND --help for its options"
    for title, names in GROUPS.items():
        yield f"\n{title}"
        yield from (f"  {name:<12} {_read_summary(files[name])}" for name in names.split())
    yield "\nDjango's own commands answer too: boucle help --commands lists them all."


def _read_summary(path: Path) -> str:
    for node in ast.walk(ast.parse(path.read_bytes())):
        match node:
            case ast.Assign(targets=[ast.Name("help")], value=ast.Constant(str(summary))):
                return summary
    return ""
