"""`python -m config.translations` compiles the catalogues; `--missing` lists messages with no French.

Catalogues are ordinary `locale/<language>/LC_MESSAGES/django.po` files, compiled here because users' machines lack
gettext. Message ids are extracted from Python sources and templates.
"""

import ast
import re
import sys
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path

import polib

from config.environment import ROOT

MessageId = tuple[str, str]  # (context, singular message id)

MSGID_POSITIONS = {
    "_": 0, "gettext": 0, "gettext_lazy": 0, "gettext_noop": 0, "ngettext": 0, "ngettext_lazy": 0,
    "pgettext": 1, "pgettext_lazy": 1, "npgettext": 1, "npgettext_lazy": 1, "site_gettext": 0,
}  # fmt: skip
STRING = r"""\s*u?(?:'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*")\s*"""
TEMPLATE_CALL = re.compile(rf"(?<![\w])(_|n?p?gettext)\(((?:{STRING},?)+)")
FOLDERS = ("boucle", "config")


def list_catalogues(language: str = "*") -> list[Path]:
    roots = [ROOT / "locale", *(ROOT / folder for folder in FOLDERS)]
    pattern = f"{language}/LC_MESSAGES/django.po"
    return sorted({path for root in roots for path in root.rglob(pattern)})


def compile_all() -> int:
    """Rebuild each .mo file that is older than its .po file or this module. Return the number of catalogues."""
    paths = list_catalogues()
    for path in paths:
        compiled = path.with_suffix(".mo")
        newest = max(path.stat().st_mtime, Path(__file__).stat().st_mtime)
        if not compiled.exists() or compiled.stat().st_mtime <= newest:
            _compile_catalogue(path, compiled)
    return len(paths)


def _compile_catalogue(path: Path, compiled: Path) -> None:
    catalogue = polib.pofile(str(path))
    if path.parts[-3].startswith("fr"):
        for entry in catalogue:
            entry.msgstr = insert_no_break_spaces(entry.msgstr)
            entry.msgstr_plural = {number: insert_no_break_spaces(text) for number, text in entry.msgstr_plural.items()}
    catalogue.save_as_mofile(str(compiled))


def insert_no_break_spaces(text: str) -> str:
    return re.sub(r"(?<=«) | (?=[»:;?!])", "\N{NO-BREAK SPACE}", text)


def extract_python_ids(source: str) -> Iterator[MessageId]:
    """Extract the message ids of Python source; only literal strings can be found."""
    for node in ast.walk(ast.parse(source)):
        if not isinstance(node, ast.Call):
            continue
        name = getattr(node.func, "id", getattr(node.func, "attr", ""))
        if name not in MSGID_POSITIONS:
            continue
        texts = [argument.value for argument in node.args if isinstance(argument, ast.Constant)]
        if len(texts) > MSGID_POSITIONS[name] and all(
            isinstance(text, str) for text in texts[: MSGID_POSITIONS[name] + 1]
        ):
            context = str(texts[0]) if MSGID_POSITIONS[name] else ""
            yield context, str(texts[MSGID_POSITIONS[name]])


def extract_template_ids(source: str) -> Iterator[MessageId]:
    from django.utils.translation.template import templatize

    for name, arguments in TEMPLATE_CALL.findall(templatize(source)):
        texts = ast.literal_eval(f"({arguments.rstrip().rstrip(',')},)")
        yield (texts[0], texts[1]) if "p" in name else ("", texts[0])


def collect_used_ids() -> dict[MessageId, Path]:
    used: dict[MessageId, Path] = {}
    for folder in FOLDERS:
        for path in sorted((ROOT / folder).rglob("*.py")):
            if "migrations" not in path.parts:
                used |= dict.fromkeys(_list_ids(extract_python_ids, path.read_text(encoding="utf-8")), path)
        for path in sorted((ROOT / folder).rglob("templates/**/*.*")):
            used |= dict.fromkeys(_list_ids(extract_template_ids, path.read_text(encoding="utf-8")), path)
    return {key: path for key, path in used.items() if key[1]}


@cache
def _list_ids(extract: Callable[[str], Iterator[MessageId]], source: str) -> tuple[MessageId, ...]:
    """Cached, because parsing every source takes seconds, and the tests do it for each language."""
    return tuple(extract(source))


def _collect_translated_ids(paths: list[Path]) -> set[MessageId]:
    """Return the ids of the translated messages, excluding fuzzy and incomplete entries."""
    entries = (entry for path in paths for entry in polib.pofile(str(path)).translated_entries())
    return {(entry.msgctxt or "", entry.msgid) for entry in entries}


def _collect_third_party_ids(language: str) -> set[MessageId]:
    from django import conf
    from django.apps import apps

    roots = [Path(conf.__file__).parent, *(Path(app.path) for app in apps.get_app_configs())]
    external = [root for root in roots if not root.is_relative_to(ROOT / "boucle")]
    files = [root / "locale" / language / "LC_MESSAGES" / "django.mo" for root in external]
    entries = (entry for path in files if path.exists() for entry in polib.mofile(str(path)))
    return {(entry.msgctxt or "", entry.msgid) for entry in entries if entry.msgstr or entry.msgstr_plural}


def find_missing(language: str = "fr") -> dict[MessageId, Path]:
    known = _collect_translated_ids(list_catalogues(language)) | _collect_third_party_ids(language)
    return {key: path for key, path in collect_used_ids().items() if key not in known}


def main() -> None:
    if "--missing" not in sys.argv[1:]:
        compile_all()
        return
    import django

    django.setup()
    for (context, text), path in sorted(find_missing().items(), key=lambda item: (str(item[1]), item[0])):
        sys.stdout.write(f"{path.relative_to(ROOT)}: {f'[{context}] ' if context else ''}{text!r}\n")


if __name__ == "__main__":
    main()
