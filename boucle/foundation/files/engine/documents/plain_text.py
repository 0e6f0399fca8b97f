"""Extract Markdown-like text from a file, one line per paragraph, with emphasis, lists, headings and link URLs."""

import re
from typing import BinaryIO

from boucle.foundation.core import errors, isolation
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine import encodings
from boucle.foundation.files.engine.documents import archives, blocks, office
from boucle.foundation.files.engine.readers import OLE_MAGIC, ZIP_MAGIC

UNSUPPORTED_MAGIC = (b"%PDF", b"{\\rtf", OLE_MAGIC)  # PDF, RTF, legacy Word
CHARACTERS_PER_CONTROL = 100  # a file with more than one control character per 100 characters is treated as binary
CONTROL_CHARACTER = re.compile("[\\x00-\\x08\\x0e-\\x1f]")
NO_TEXT_MESSAGE = _(
    "This file holds no text that can be read. Open it where it was made, and save it as docx, odt or plain text."
)
HEADING_PREFIXES = ("heading", "titre", "title")  # of style names

Run = tuple[str, str]  # (text, emphasis markers)


def read_text(file: BinaryIO) -> str:
    """Return the text of a docx, odt or plain file in any encoding; raise TranslatableError otherwise."""
    return isolation.FILES.run(extract_text, file)


def extract_text(file: BinaryIO) -> str:
    head = file.read(4096)
    if head.startswith(ZIP_MAGIC):
        return _read_archive(file)
    text = encodings.decode(file)
    if (
        head.startswith(UNSUPPORTED_MAGIC)
        or len(CONTROL_CHARACTER.findall(text[:4096])) > len(text[:4096]) / CHARACTERS_PER_CONTROL
    ):
        raise errors.TranslatableError(NO_TEXT_MESSAGE)
    return text


def _read_archive(file: BinaryIO) -> str:
    try:
        document = office.parse_archive(file, is_flat=True)
    except errors.TranslatableError as error:
        if error.message != office.DAMAGED:
            raise
        document = None  # the advice below also offers plain text
    if document is None:
        raise errors.TranslatableError(NO_TEXT_MESSAGE)
    paragraphs = (each for each in document.blocks if isinstance(each, blocks.Paragraph) and each.text != blocks.IMAGE)
    text = "".join(_format_paragraph(_get_mark(each), list(map(_convert_run, each.runs))) + "\n" for each in paragraphs)
    if len(text) > blocks.MAX_CHARACTERS:
        raise errors.TranslatableError(archives.TOO_LARGE)
    return text


def _get_mark(paragraph: blocks.Paragraph) -> str:
    if paragraph.level or paragraph.style.startswith(HEADING_PREFIXES):
        return "# "
    return "- " if paragraph.list_depth or paragraph.style.startswith("listbullet") else ""


def _convert_run(run: blocks.Run) -> Run:
    if run.url:  # an email address behind a name stays out of a text that will be published
        return f" : {run.url}" if run.url.startswith("http") else "", ""
    return run.text, "**" * run.is_bold + "*" * run.is_italic


def _format_paragraph(mark: str, runs: list[Run]) -> str:
    """Format a paragraph as Markdown, dropping emphasis that covers all of it."""
    joined: list[Run] = []
    for content, stars in runs:
        if joined and (joined[-1][1] == stars or not content.strip()):
            joined[-1] = (joined[-1][0] + content, joined[-1][1])
        elif content:
            joined.append((content, stars))
    line = "".join(map(_format_run, joined) if len(joined) > 1 else (content for content, _stars in joined)).strip()
    return mark + line if line and not line.startswith(("- ", "#", "• ", "→")) else line


def _format_run(run: Run) -> str:
    content, stars = run
    bare = content.strip()
    if not stars or not bare:
        return content
    before = content[: len(content) - len(content.lstrip())]
    after = content[len(content.rstrip()) :]
    return f"{before}{stars}{bare}{stars[::-1]}{after}"
