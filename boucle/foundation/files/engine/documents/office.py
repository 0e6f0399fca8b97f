"""Read a docx or odt file. Call it under `isolation`."""

import io
import zipfile
from contextlib import suppress
from typing import BinaryIO

from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine.documents import docx, odt
from boucle.foundation.files.engine.documents.archives import ARCHIVE_ERRORS, Archive
from boucle.foundation.files.engine.documents.blocks import Document

ENCRYPTED = _("This document is protected by a password. Save a copy without the password, and import that.")
DAMAGED = _("This document is damaged or incomplete. Open it, save it again, and import the new file.")


def parse_archive(file: BinaryIO, *, is_flat: bool = False) -> Document | None:
    """Return the document, or None for another kind of archive. Raise TranslatableError.

    With `is_flat`, a table gives its paragraphs, empty paragraphs are kept, and notes and comments are left out.
    """
    try:
        with zipfile.ZipFile(file) as opened:
            archive = Archive(opened)
            is_locked = any(member.flag_bits & 1 for member in opened.infolist())
            if is_locked or b"encryption-data" in archive.read("META-INF/manifest.xml"):
                raise TranslatableError(ENCRYPTED)
            if "word/document.xml" in archive.names:
                return docx.read_docx(archive, is_flat)
            if b"opendocument.text" in archive.read("mimetype"):
                return odt.read_odt(archive, is_flat)
    except TranslatableError:
        raise
    except ARCHIVE_ERRORS as error:
        raise TranslatableError(DAMAGED) from error
    return None


def read_members(data: bytes, names: list[str]) -> dict[str, bytes]:
    """Return the archive's files of these names, as many as are readable within its limit of size."""
    members = {}
    with zipfile.ZipFile(io.BytesIO(data)) as opened, suppress(TranslatableError, *ARCHIVE_ERRORS):
        archive = Archive(opened)
        for name in names:
            members[name] = archive.read(name)
    return members
