"""Render PDFs and PNG images from Typst templates and JSON data, offline, with bundled fonts."""

import shutil
import tempfile
from collections.abc import Mapping
from functools import lru_cache
from pathlib import Path
from typing import Any, Literal

import orjson
import typst

from boucle.foundation.documents import phone_numbers

BASE_TEMPLATE = Path(__file__).parent / "templates" / "documents" / "base.typ"
FONTS_DIR = Path(__file__).parent / "data" / "fonts"  # the interface's font: Typst cannot read its WOFF2 file


def render_pdf(template: Path, content: Mapping[str, Any], files: Mapping[str, bytes] | None = None) -> bytes:
    """Render a Typst template as a PDF. `content` is passed as JSON, so user text is never interpreted as markup.

    The template can read only `base.typ`, the templates in its own folder, and `files` (images, by name).
    """
    return _compile(template, content, files, "pdf")


def render_png(template: Path, content: Mapping[str, Any]) -> bytes:
    """Render a Typst template of one page as an image."""
    return _compile(template, content, None, "png")


def _compile(
    template: Path, content: Mapping[str, Any], files: Mapping[str, bytes] | None, output: Literal["pdf", "png"]
) -> bytes:
    with tempfile.TemporaryDirectory(prefix="boucle-") as folder:
        for source in (BASE_TEMPLATE, *template.parent.glob("*.typ")):
            shutil.copy(source, folder)
        for name, data in (files or {}).items():
            Path(folder, name).write_bytes(data)
        inputs = {"content": orjson.dumps(content).decode(), "phone": phone_numbers.TYPST_PATTERN}
        result = typst.compile(
            f"{folder}/{template.name}", root=folder, font_paths=_load_fonts(), sys_inputs=inputs, format=output
        )
        assert isinstance(result, bytes)  # Typst returns a list only if there are several pages
        return result


@lru_cache(maxsize=1)
def _load_fonts() -> typst.Fonts:
    # Only the bundled fonts, so that the output is identical on every machine.
    return typst.Fonts(include_system_fonts=False, font_paths=[str(FONTS_DIR)])
