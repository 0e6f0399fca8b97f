"""Files that come with a line: photos are drawn anew, any other is given back as a download, never shown."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import PurePath
from typing import Any

from django.http import HttpResponse
from django.utils.translation import gettext as _

from boucle.during.watch.models import LogEntry, LogFile
from boucle.foundation.core import downloads, pictures
from boucle.foundation.core import text as texts
from boucle.foundation.core.fields import explain_refused_picture
from boucle.foundation.lifecycle.rules import NotPossible

HEAVIEST = 10 * 1024 * 1024  # bytes, each
MOST_FILES = 5  # with one line
PHOTO = "image/webp"
PICTURES = frozenset({".jpg", ".jpeg", ".png", ".webp", ".gif"})
DOWNLOAD = "application/octet-stream"


@dataclass(frozen=True)
class Attachment:
    """A file as it is kept."""

    name: str
    type: str
    content: bytes


def read_attachments(uploads: Sequence[Any]) -> list[Attachment]:
    """Of a form. Raises NotPossible for one that is refused: nothing is written without it."""
    if len(uploads) > MOST_FILES:
        raise NotPossible(_("Send %(most)d files at once, at most.") % {"most": MOST_FILES})
    return [read_attachment(upload) for upload in uploads]


def read_attachment(upload: Any) -> Attachment:
    name = texts.clean_line(PurePath(upload.name or "").name)
    stem, ending = PurePath(name).stem[:100] or _("file"), PurePath(name).suffix.lower()
    if upload.size > HEAVIEST:
        raise NotPossible(_("“%(name)s” weighs more than 10 MB.") % {"name": name})
    content = upload.read()
    if ending in PICTURES or str(upload.content_type).startswith("image/"):
        try:
            return Attachment(f"{stem}.webp", PHOTO, pictures.reencode(content).image)
        except pictures.PhotoError as error:
            raise NotPossible(f"{name}: {explain_refused_picture(error.code)}") from error
    return Attachment(f"{stem}{ending[:20]}", DOWNLOAD, content)


def keep_attachments(entry: LogEntry, attachments: Iterable[Attachment]) -> list[LogFile]:
    """In the transaction that writes the line."""
    rows = [
        LogFile(entry=entry, name=each.name, type=each.type, content=each.content, size=len(each.content))
        for each in attachments
    ]
    return LogFile.objects.bulk_create(rows)


def answer_with(file: LogFile) -> HttpResponse:
    """A photo that was drawn anew is shown; anything else is saved, and never opened as a page of this site."""
    response = HttpResponse(bytes(file.content), content_type=file.type)
    downloads.as_file(response, file.name, inline=file.type == PHOTO)
    response["Content-Security-Policy"] = "default-src 'none'; sandbox"
    return response
