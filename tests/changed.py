"""Print the tests affected by changes since main, for `make test CHANGED=1`.

A changed module may break its direct and indirect importers, found in import-linter's graph. The lifecycle table and
the journeys are always included.
"""

import subprocess
import sys
from pathlib import Path

import grimp

ROOT = Path(__file__).resolve().parents[1]
ALWAYS = ("tests/foundation/lifecycle", "tests/journeys", "tests/architecture")


def list_changed_files() -> list[str]:
    """List files changed since the branch left main (on main, since the last push), plus uncommitted ones."""
    for base in ("origin/main", "main"):
        if not run("git", "rev-parse", "--verify", "--quiet", base, check=False):
            continue
        since = run("git", "merge-base", base, "HEAD")
        committed = run("git", "diff", "--name-only", since).splitlines()
        return sorted({*committed, *run("git", "ls-files", "--others", "--exclude-standard").splitlines()})
    return run("git", "ls-files", "--modified", "--others", "--exclude-standard").splitlines()


def run(*command: str, check: bool = True) -> str:
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=check).stdout.strip()


def list_affected_tests(files: list[str]) -> list[str]:
    """List the test folders and files to run; all of them when shared test support has changed."""
    if any(name in {"pyproject.toml", "requirements.lock", "tests/conftest.py"} for name in files):
        return ["tests"]
    packages = {get_package_folder(name) for name in files if name.startswith("boucle/")}
    graph = grimp.build_graph("boucle", "config", cache_dir=None)
    for name in files:
        module = name.removesuffix(".py").removesuffix("/__init__").replace("/", ".")
        if name.startswith("boucle/") and module in graph.modules:
            packages |= {get_package_folder(found.replace(".", "/")) for found in graph.find_downstream_modules(module)}
    tests = {name for name in files if name.startswith("tests/") and Path(name).name.startswith("test_")}
    folders = {package.replace("boucle/", "tests/", 1) for package in packages} | tests | set(ALWAYS)
    return sorted(name for name in folders if (ROOT / name).exists())


def get_package_folder(name: str) -> str:
    """The package that a file belongs to: boucle/after/lessons, boucle/site."""
    parts = name.split("/")
    return "/".join(parts[:2] if parts[1:2] == ["site"] else parts[:3])


if __name__ == "__main__":
    sys.stdout.write("\n".join(list_affected_tests(list_changed_files())) + "\n")
