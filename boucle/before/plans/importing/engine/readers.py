"""Read a document in any supported format, or say why it cannot be read."""

import io
import zipfile
import zlib
from xml.etree import ElementTree

from boucle.before.plans.importing.engine import blocks, docx, odt
from boucle.before.plans.importing.engine.archives import Archive
from boucle.before.plans.importing.engine.blocks import Document
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine.readers import OLE_MAGIC, ZIP_MAGIC
from boucle.foundation.files.engine.workbooks import ENCRYPTION_MARKER

ENCRYPTED = _("This document is protected by a password. Save a copy without the password, and import that.")
OLD_FORMAT = _("This file is in an old format (.doc or .rtf). Open it, save it as .docx or .odt, and import that.")
UNKNOWN_FORMAT = _("This file is not a Word (.docx), OpenDocument (.odt) or PDF document.")
DAMAGED = _("This document is damaged or incomplete. Open it, save it again, and import the new file.")
NO_TEXT = _("This document has no text. If its pages are scanned images, run text recognition (OCR) on it first.")
ARCHIVE_ERRORS = (zipfile.BadZipFile, zlib.error, ElementTree.ParseError, EOFError, ValueError, RuntimeError, OSError)


def read_document(data: bytes) -> Document:
    """Read a docx, odt or PDF file, recognised by its content. Raises TranslatableError."""
    if data.startswith((OLE_MAGIC, b"{\\rtf")):
        raise TranslatableError(ENCRYPTED if ENCRYPTION_MARKER in data else OLD_FORMAT)
    if data.startswith(ZIP_MAGIC):
        document = _read_archive(data)
    elif b"%PDF-" in data[:1024]:
        document = _read_pdf(data)
    else:
        raise TranslatableError(UNKNOWN_FORMAT)
    if not any(text.strip(blocks.IMAGE) for text in blocks.list_texts(document.blocks)):
        raise TranslatableError(NO_TEXT)
    return document


def _read_archive(data: bytes) -> Document:
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as opened:
            archive = Archive(opened)
            is_locked = any(member.flag_bits & 1 for member in opened.infolist())
            if is_locked or b"encryption-data" in archive.read("META-INF/manifest.xml"):
                raise TranslatableError(ENCRYPTED)
            if "word/document.xml" in archive.names:
                return docx.read_docx(archive)
            if b"opendocument.text" in archive.read("mimetype"):
                return odt.read_odt(archive)
    except TranslatableError:
        raise
    except ARCHIVE_ERRORS as error:
        raise TranslatableError(DAMAGED) from error
    raise TranslatableError(UNKNOWN_FORMAT)


def _read_pdf(data: bytes) -> Document:
    # Imported late, to keep pypdf out of the server's start-up time.
    from pypdf import errors

    from boucle.before.plans.importing.engine import pdf

    try:
        return pdf.read_pdf(data)
    except TranslatableError:
        raise
    except errors.FileNotDecryptedError as error:
        raise TranslatableError(ENCRYPTED) from error
    except errors.LimitReachedError as error:
        raise TranslatableError(pdf.TOO_LONG) from error
    except Exception as error:  # pypdf raises errors of any type on malformed files
        raise TranslatableError(DAMAGED) from error
