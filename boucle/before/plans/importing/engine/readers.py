"""Read a document in any supported format, or say why it cannot be read."""

import io

from boucle.foundation.core import isolation
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine.documents import blocks, office
from boucle.foundation.files.engine.documents.blocks import Document
from boucle.foundation.files.engine.readers import OLE_MAGIC, ZIP_MAGIC
from boucle.foundation.files.engine.workbooks import ENCRYPTION_MARKER

OLD_FORMAT = _("This file is in an old format (.doc or .rtf). Open it, save it as .docx or .odt, and import that.")
UNKNOWN_FORMAT = _("This file is not a Word (.docx), OpenDocument (.odt) or PDF document.")
TOO_LONG = _("This document has too much text, or too many headings or tables. Split it.")
NO_TEXT = _("This document has no text. If its pages are scanned images, run text recognition (OCR) on it first.")


def read_document(data: bytes) -> Document:
    """Read a docx, odt or PDF file, recognised by its content. Raises TranslatableError."""
    return isolation.FILES.run(parse_document, data)


def parse_document(data: bytes) -> Document:
    if data.startswith((OLE_MAGIC, b"{\\rtf")):
        raise TranslatableError(office.ENCRYPTED if ENCRYPTION_MARKER in data else OLD_FORMAT)
    if data.startswith(ZIP_MAGIC):
        document = office.parse_archive(io.BytesIO(data))
    else:
        document = _read_pdf(data) if b"%PDF-" in data[:1024] else None
    if document is None:
        raise TranslatableError(UNKNOWN_FORMAT)
    if not any(text.strip(blocks.IMAGE) for text in blocks.list_texts(document.blocks)):
        raise TranslatableError(NO_TEXT)
    if sum(map(len, [*blocks.list_texts(document.blocks), *document.margins])) > blocks.MAX_CHARACTERS:
        raise TranslatableError(TOO_LONG)
    return document


def _read_pdf(data: bytes) -> Document:
    # Imported late, to keep pypdf out of the server's start-up time.
    from pypdf import errors

    from boucle.before.plans.importing.engine import pdf

    try:
        return pdf.read_pdf(data)
    except TranslatableError:
        raise
    except errors.FileNotDecryptedError as error:
        raise TranslatableError(office.ENCRYPTED) from error
    except (errors.LimitReachedError, MemoryError) as error:
        raise TranslatableError(pdf.TOO_LONG) from error
    except Exception as error:  # pypdf raises errors of any type on malformed files
        raise TranslatableError(office.DAMAGED) from error
