"""Code conventions: sizes, names, silenced checks."""

import ast
import re
from collections import defaultdict
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CODE = sorted(path for path in (ROOT / "boucle").rglob("*.py") if "migrations" not in path.parts)
TESTS = sorted((ROOT / "tests").rglob("*.py"))
CONFIG = sorted((ROOT / "config").rglob("*.py"))

FILE_CAP = 600
FUNCTION_CAP = 40
# Exceptions may only shrink: a file or function that gets shorter leaves the list.
LONG_FILES: dict[str, int] = {}
LONG_FUNCTIONS: dict[str, int] = {}

FORBIDDEN_NAMES = {"utils", "helpers", "manager", "managers", "service", "services", "common", "misc"}


def parse(path: Path) -> ast.Module:
    return ast.parse(path.read_bytes())


def lines(path: Path) -> int:
    return len(path.read_text(encoding="utf-8").splitlines())


def name(path: Path) -> str:
    return path.relative_to(ROOT).as_posix()


def test_no_file_is_longer_than_its_cap() -> None:
    long = {name(path): lines(path) for path in CODE + CONFIG + TESTS if lines(path) > FILE_CAP}
    assert long == LONG_FILES


def test_no_function_is_longer_than_its_cap() -> None:
    long: dict[str, int] = {}
    for path in CODE + CONFIG:
        for node in ast.walk(parse(path)):
            if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef) and node.end_lineno:
                size = node.end_lineno - node.lineno + 1
                if size > FUNCTION_CAP:
                    long[f"{name(path)}:{node.name}"] = size
    assert long == LONG_FUNCTIONS


def test_no_module_has_a_catch_all_name() -> None:
    assert [name(path) for path in CODE if path.stem in FORBIDDEN_NAMES] == []


def test_every_package_has_a_docstring() -> None:
    packages = [apps.parent / "__init__.py" for apps in (ROOT / "boucle").rglob("apps.py")]
    silent = [name(path) for path in packages if not ast.get_docstring(parse(path))]
    assert silent == []


def test_every_module_has_a_docstring() -> None:
    silent = [
        name(path)
        for path in CODE + CONFIG
        if path.stem not in {"apps", "__init__"} and not ast.get_docstring(parse(path))
    ]
    assert silent == []


def test_no_file_imports_one_thing_under_two_names() -> None:
    doubled = [
        f"{name(path)}: {', '.join(sorted(one))}" for path in CODE + CONFIG for one in list_duplicate_imports(path)
    ]
    assert doubled == []


def list_duplicate_imports(path: Path) -> list[set[str]]:
    """List the aliases of whatever a file imports more than once at top level."""
    names: dict[tuple[str | None, str], set[str]] = defaultdict(set)
    for node in parse(path).body:
        if isinstance(node, ast.ImportFrom):
            for one in node.names:
                names[node.module, one.name].add(one.asname or one.name)
    return [given for given in names.values() if len(given) > 1]


def test_engines_do_not_import_django() -> None:
    engines = [path for path in CODE if path.stem == "engine" or "engine" in path.relative_to(ROOT).parts]
    guilty = [name(path) for path in engines if re.search(r"^\s*(from|import) django", path.read_text("utf-8"), re.M)]
    assert guilty == []


def test_every_silenced_check_has_its_reason_beside_it() -> None:
    mark = re.compile(r"#\s*(noqa|type: ignore)(:|\[)?[^#\n]*(#.*)?$")
    bare = [
        f"{name(path)}:{number}"
        for path in CODE + CONFIG
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1)
        if (found := mark.search(line)) and not found.group(3)
    ]
    assert bare == []


def test_no_todo_is_left_in_the_code() -> None:
    words = re.compile(r"\b(TODO|FIXME|XXX|NotImplementedError)\b")
    assert [name(path) for path in CODE + CONFIG if words.search(path.read_text(encoding="utf-8"))] == []


def test_migrations_import_no_live_code() -> None:
    imports = {
        module
        for path in (ROOT / "boucle").rglob("migrations/*.py")
        for module in re.findall(
            r"(?:from |import |import_module\(.)((?:boucle|config)\b[\w.]*)", path.read_text("utf-8")
        )
    }
    assert {module for module in imports if ".migrations." not in module} == set()


def test_test_files_import_helpers_and_not_each_other() -> None:
    imports_a_test = re.compile(r"^\s*(from|import) tests\b.*\btest_\w+", re.MULTILINE)
    assert [name(path) for path in TESTS if imports_a_test.search(path.read_text(encoding="utf-8"))] == []


def test_no_conditional_expression_is_chained_to_another() -> None:
    chained = [
        f"{name(path)}:{node.lineno}"
        for path in CODE + CONFIG
        for node in ast.walk(parse(path))
        if isinstance(node, ast.IfExp) and any(isinstance(part, ast.IfExp) for part in ast.iter_child_nodes(node))
    ]
    assert chained == []
