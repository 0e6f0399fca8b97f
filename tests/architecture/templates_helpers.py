"""Helpers that `test_templates.py` shares with other tests."""

from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TEMPLATES = sorted((ROOT / "boucle").rglob("templates/**/*.html"))


def short(path: Path) -> str:
    return path.relative_to(ROOT).as_posix().split("/templates/", 1)[1]
