"""Render PDFs from Typst templates and JSON data, offline, with Typst's bundled fonts."""

import shutil
import tempfile
from collections.abc import Mapping
from functools import lru_cache
from pathlib import Path
from typing import Any

import orjson
import typst

BASE_TEMPLATE = Path(__file__).parent / "templates" / "documents" / "base.typ"


def render_pdf(template: Path, content: Mapping[str, Any], files: Mapping[str, bytes] | None = None) -> bytes:
    """Render a Typst template. `content` reaches it as JSON, so users' text is never markup.

    The template can read only `base.typ`, the templates in its own folder, and `files` (images, by name)."""
    with tempfile.TemporaryDirectory(prefix="boucle-") as folder:
        for source in (BASE_TEMPLATE, *template.parent.glob("*.typ")):
            shutil.copy(source, folder)
        for name, data in (files or {}).items():
            Path(folder, name).write_bytes(data)
        inputs = {"content": orjson.dumps(content).decode()}
        return bytes(
            typst.compile(f"{folder}/{template.name}", root=folder, font_paths=_load_fonts(), sys_inputs=inputs)
        )


@lru_cache(maxsize=1)
def _load_fonts() -> typst.Fonts:
    # Only the bundled fonts, so that the output is identical on every machine.
    return typst.Fonts(include_system_fonts=False)
