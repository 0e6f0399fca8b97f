"""Hand-written pages refer to things that exist: links, paths, code samples, importable names."""

import inspect
import re
from importlib import import_module
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
PAGES = [
    ROOT / name for name in ("README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "SECURITY.md", "benchmarks/README.md")
]
PAGES += sorted(DOCS.rglob("*.md"))
ENGINES = {
    "engine-dominos.md": "boucle.before.dominos.engine",
    "engine-consultations.md": "boucle.together.consultations.engine",
}


def name(page: Path) -> str:
    return page.relative_to(ROOT).as_posix()


def blocks(page: Path) -> list[str]:
    """The Python code that a page shows."""
    return re.findall(r"^```python\n(.*?)^```", page.read_text("utf-8"), re.M | re.S)


@pytest.mark.parametrize("page", PAGES, ids=name)
def test_links_and_paths_of_a_page_lead_somewhere(page: Path) -> None:
    text = page.read_text("utf-8")
    links = [link for link in re.findall(r"\]\(([^)#\s]+)[^)]*\)", text) if "://" not in link]
    assert [link for link in links if not (page.parent / link).exists()] == []
    paths = re.findall(r"`((?:boucle|config|tests|docs|benchmarks)/[\w./-]*)`", text)
    assert [path for path in paths if not (ROOT / path).exists()] == []


def test_the_searches_suggested_in_the_code_map_have_matches() -> None:
    said = re.findall(r"`git grep \"?(.+?)\"? (boucle[\w/]*)`", (DOCS / "reference/code-map.md").read_text("utf-8"))
    assert said != []
    for words, folder in said:
        assert any(words in path.read_text("utf-8") for path in (ROOT / folder).rglob("*.py")), words


def test_every_page_is_linked_from_the_index() -> None:
    index = (DOCS / "README.md").read_text("utf-8")
    pages = [page.relative_to(DOCS).as_posix() for page in sorted(DOCS.rglob("*.md"))]
    assert [page for page in pages if f"]({page})" not in index] == ["README.md"]


def test_the_example_of_a_kind_matches_the_code() -> None:
    shown = [block.split("\n", 1) for block in blocks(DOCS / "how-to/add-a-kind-of-contribution.md")]
    assert len(shown) == 4
    for head, code in shown:
        assert code in (ROOT / head.removeprefix("# ")).read_text("utf-8"), head


@pytest.mark.parametrize("page", ENGINES)
def test_the_example_of_an_engine_runs(page: str) -> None:
    (example,) = blocks(DOCS / "reference" / page)
    exec(compile(example, page, "exec"), {})


@pytest.mark.parametrize(("page", "package"), ENGINES.items())
def test_the_documented_imports_exist(page: str, package: str) -> None:
    text = (DOCS / "reference" / page).read_text("utf-8")
    calls = re.findall(r"^\| `(\w+)\.(\w+)\((.*?)\)` \|", text, re.M)
    assert len(calls) == len(re.findall(r"^\| `", text, re.M)) > 20
    for module, called, arguments in calls:
        found = inspect.signature(getattr(import_module(f"{package}.{module}"), called)).parameters
        told = arguments.split(", ")
        assert [each for each in found if each in told] == told, f"{module}.{called}"
        assert {each for each, one in found.items() if one.default is one.empty and one.kind != one.VAR_KEYWORD} <= {
            *told
        }, f"{module}.{called}"
