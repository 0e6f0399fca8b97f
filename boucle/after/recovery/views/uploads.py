"""Receive photos, and send stored files and spreadsheets."""

from collections.abc import Iterable
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext as _

from boucle.after.recovery import rules
from boucle.after.recovery.actions import files
from boucle.after.recovery.models import Upload, VictimFile
from boucle.foundation.core import attachments, downloads, xlsx_writer


def save_photos(request: HttpRequest, file: VictimFile, *, is_from_household: bool = False) -> int:
    """Keep each photo that can be read, name the others, and return how many were kept."""
    uploads = request.FILES.getlist("photos")
    photos = []
    for upload in uploads[: attachments.MAX_FILES]:
        try:
            photos.append(attachments.clean_image(upload))
        except ValidationError as error:
            messages.warning(request, error.message)
    unsaved = files.add_photos(file=file, photos=photos, is_from_household=is_from_household)
    left_out = [each.name for each in unsaved] + [str(each.name) for each in uploads[attachments.MAX_FILES :]]
    if left_out:
        limits = {"names": ", ".join(left_out), "once": attachments.MAX_FILES, "total": rules.MAX_PHOTOS}
        messages.warning(
            request, _("Not added: %(names)s. The limit is %(once)d at a time, %(total)d in all.") % limits
        )
    if count := len(photos) - len(unsaved):
        messages.success(request, _("Photos added: %(count)d.") % {"count": count})
    return count


def send_upload(upload: Upload) -> HttpResponse:
    return attachments.build_file_response(attachments.Attachment(upload.name, upload.type, bytes(upload.content)))


def send_spreadsheet(name: str, rows: Iterable[list[Any]]) -> HttpResponse:
    response = HttpResponse(xlsx_writer.stream_rows(name, rows), content_type=xlsx_writer.CONTENT_TYPE)
    return downloads.as_file(response, f"{name}.xlsx")
