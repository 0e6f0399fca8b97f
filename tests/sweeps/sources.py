"""Find the functions that do something, for a sweep whose list is in no registry."""

import ast
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2] / "boucle"


def list_functions(pattern, folder=""):
    """Return the functions whose body matches, as "folder/module.py:name"."""
    found = set()
    for path in (ROOT / folder).rglob("*.py"):
        source = path.read_text("utf-8")
        if "migrations" not in path.parts and re.search(pattern, source):
            found.update(f"{path.parent.name}/{path.name}:{name}" for name in _list_matching(source, pattern))
    return found


def _list_matching(source, pattern):
    functions = [node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.FunctionDef)]
    return [each.name for each in functions if any(re.search(pattern, ast.unparse(line)) for line in each.body)]
