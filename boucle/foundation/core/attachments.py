"""Attachments of log entries and tasks. Images are re-encoded, and other files are served only as downloads."""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import PurePath
from typing import Any

from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.utils.translation import gettext as _

from boucle.foundation.core import downloads, images, text

MAX_FILE_BYTES = 10 * 1024 * 1024
MAX_FILES = 5  # per upload
IMAGE_CONTENT_TYPE = "image/webp"
IMAGE_EXTENSIONS = frozenset({".jpg", ".jpeg", ".png", ".webp", ".gif"})
DOWNLOAD_CONTENT_TYPE = "application/octet-stream"


@dataclass(frozen=True)
class Attachment:
    name: str
    type: str
    content: bytes


def clean_uploads(uploads: Sequence[Any]) -> list[Attachment]:
    """Validate a form's uploads.

    Raise ValidationError if any file is rejected, so that the form is never saved with a file missing.
    """
    if len(uploads) > MAX_FILES:
        raise ValidationError(_("Upload no more than %(limit)d files at a time.") % {"limit": MAX_FILES})
    return [_clean_upload(upload) for upload in uploads]


def clean_image(upload: Any) -> Attachment:
    name, stem = _read_name(upload)
    try:
        return Attachment(f"{stem}.webp", IMAGE_CONTENT_TYPE, images.reencode(upload).image)
    except images.ImageError as error:
        raise ValidationError(f"{name}: {_(error.message)}") from error


def _read_name(upload: Any) -> tuple[str, str]:
    name = text.clean_line(PurePath(upload.name or "").name)
    return name, PurePath(name).stem[:100] or _("file")


def _clean_upload(upload: Any) -> Attachment:
    name, stem = _read_name(upload)
    extension = PurePath(name).suffix.lower()
    if extension in IMAGE_EXTENSIONS or str(upload.content_type).startswith("image/"):
        return clean_image(upload)
    if upload.size > MAX_FILE_BYTES:
        raise ValidationError(_("“%(name)s” is larger than 10 MB.") % {"name": name})
    return Attachment(f"{stem}{extension[:20]}", DOWNLOAD_CONTENT_TYPE, upload.read())


def build_file_response(file: Attachment) -> HttpResponse:
    """Serve an attachment.

    A re-encoded image is shown inline. Any other file is a download, so that the browser never renders it on this site.
    """
    response = HttpResponse(file.content, content_type=file.type)
    downloads.as_file(response, file.name, inline=file.type == IMAGE_CONTENT_TYPE)
    response["Content-Security-Policy"] = "default-src 'none'; sandbox"
    return response
