"""Database writes are in `actions` modules."""

import ast
import re
from pathlib import Path

import pytest
from django.apps import apps

ROOT = Path(__file__).resolve().parents[2] / "boucle"

EXCEPTIONS = {
    "foundation/server/schema.py": "runs the migrations",
    "demo/": "seeds backdated rows, which no action may write",
    "foundation/server/backups/": "dumps and restores whole tables",
    "foundation/accounts/models.py": "Django expects `create_user` on the manager",
    "foundation/core/database_cache.py": "a cache backend, which writes only its own table",
    "foundation/territories/basemap/tilefile.py": "writes a file of map tiles, not the site's database",
}

NOT_A_ROW = re.compile(r"(^super\(\)|actions|attrs|context|error_messages)$")
ALWAYS_WRITE = {"bulk_create", "bulk_update", "get_or_create", "update_or_create", "create_user"}
# Pillow's `save`, a dict's `update` and a cache's `delete` take a positional argument; the ORM's do not.
WRITE_WITHOUT_POSITIONAL = {"create", "save", "update", "delete"}
RELATION_WRITE = {"add", "set", "remove", "clear"}
WRITE_SQL = re.compile(r"\b(INSERT (OR \w+ )?INTO|DELETE FROM|UPDATE \S+ SET|TRUNCATE|(CREATE|DROP|ALTER) TABLE)\b")
RELATIONS = {field.name for model in apps.get_models() for field in model._meta.get_fields() if field.many_to_many}


def _is_write(node: ast.expr) -> bool:
    if isinstance(node, ast.JoinedStr | ast.Constant):
        return bool(WRITE_SQL.search(ast.unparse(node).replace("\\n", " ")))
    if not (isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute)):
        return False
    method, receiver = node.func.attr, node.func.value
    if method in RELATION_WRITE:
        return isinstance(receiver, ast.Attribute) and receiver.attr in RELATIONS
    if NOT_A_ROW.search(ast.unparse(receiver)):
        return False
    return method in ALWAYS_WRITE or (method in WRITE_WITHOUT_POSITIONAL and not node.args)


def _find_writes(source: str) -> list[int]:
    return sorted(
        {node.lineno for node in ast.walk(ast.parse(source)) if isinstance(node, ast.expr) and _is_write(node)}
    )


def test_only_actions_write_to_the_database() -> None:
    writers = {
        path.relative_to(ROOT).as_posix(): lines
        for path in sorted(ROOT.rglob("*.py"))
        if not {"actions", "actions.py", "migrations"} & set(path.relative_to(ROOT).parts)
        and (lines := _find_writes(path.read_text(encoding="utf-8")))
    }
    assert {name: lines for name, lines in writers.items() if not name.startswith(tuple(EXCEPTIONS))} == {}
    assert [prefix for prefix in EXCEPTIONS if not any(name.startswith(prefix) for name in writers)] == []


@pytest.mark.parametrize(
    ("source", "is_write"),
    [
        ("row.save()", True),
        ("rows.filter(pk=1).update(name='')", True),
        ("Row.objects.bulk_create(rows)", True),
        ("offer.themes.set(themes)", True),
        ("cursor.execute(f'UPDATE {table} SET name = 1')", True),
        ("values.update(other)", False),
        ("context.update(title='')", False),
        ("seen.add(1)", False),
        ("image.save(buffer)", False),
        ("cache.delete(key)", False),
    ],
)
def test_writes_are_distinguished_from_other_calls(source: str, is_write: bool) -> None:
    assert bool(_find_writes(source)) is is_write


READING_NAME = re.compile(r"_?(list|select)_")
WRITING_STEP = re.compile(r"@transaction\.atomic|\b(add_cases|add_rows|insert_rows)\(")


def _list_misnamed_writers(path: Path) -> list[str]:
    functions = [node for node in ast.parse(path.read_text("utf-8")).body if isinstance(node, ast.FunctionDef)]
    return [
        f"{path.relative_to(ROOT)}:{node.name}"
        for node in functions
        if READING_NAME.match(node.name)
        if _find_writes(ast.unparse(node)) or WRITING_STEP.search(ast.unparse(node))
    ]


def test_a_function_that_writes_is_not_named_like_a_read() -> None:
    paths = [path for path in ROOT.rglob("*.py") if "action" in path.as_posix()]
    assert [name for path in paths for name in _list_misnamed_writers(path)] == []
