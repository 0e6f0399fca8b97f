"""Read the XML parts of a docx or odt archive, within limits of size."""

import zipfile
import zlib
from xml.etree import ElementTree

from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.errors import gettext_noop as _

# A 200-page plan has about 5 MB of XML and 300,000 tags.
MAX_XML_BYTES = 50_000_000
MAX_TAGS = 3_000_000
# What zipfile and the XML parser raise for a damaged file.
ARCHIVE_ERRORS = (zipfile.BadZipFile, zlib.error, SyntaxError, EOFError, ValueError, LookupError, RuntimeError, OSError)
TOO_LARGE = _("Once decompressed, this document is too large to import. Split it into several documents.")


class Archive:
    """A zip archive reader that limits the total size and number of XML tags read."""

    def __init__(self, archive: zipfile.ZipFile) -> None:
        self.archive = archive
        self.names = set(archive.namelist())
        self.bytes_left, self.tags_left = MAX_XML_BYTES, MAX_TAGS

    def read(self, name: str) -> bytes:
        if name not in self.names:
            return b""
        with self.archive.open(name) as part:
            data = part.read(self.bytes_left + 1)
        self.bytes_left -= len(data)
        self.tags_left -= data.count(b"<")
        if self.bytes_left < 0 or self.tags_left < 0:
            raise TranslatableError(TOO_LARGE)
        return data

    def parse(self, name: str) -> ElementTree.Element:
        """Return the root element of an XML file in the archive, or an empty element if that file is missing."""
        data = self.read(name)
        if b"<!ENTITY" in data.replace(b"\x00", b""):  # entities can expand far beyond the size of the file
            raise TranslatableError(TOO_LARGE)
        return ElementTree.fromstring(data or b"<empty/>")
