"""Read one worksheet of an upload, and carry a private upload from one step to the next."""

import base64
import re
from collections.abc import Container
from dataclasses import dataclass
from typing import Any, BinaryIO

from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import HttpRequest
from django.utils.datastructures import MultiValueDict
from django.utils.translation import gettext as _

from boucle.foundation import files
from boucle.foundation.core.errors import NotAllowedError, TranslatableError

MAX_CARRIED_BYTES = 8_500_000  # in base64, it must fit in DATA_UPLOAD_MAX_MEMORY_SIZE


@dataclass(frozen=True)
class Sheet:
    table: files.Table
    rows: list[files.Row]
    notes: list[str]


def read_sheet(file: BinaryIO, *, known: Container[str], max_rows: int, **options: Any) -> Sheet:
    """Read a list whole, with `read_table`'s options. Raise NotAllowedError if it is unreadable, empty or too long."""
    try:
        table = files.read_table(file, known=known, max_rows=max_rows + 1, **options)
        rows = list(table.rows)
    except TranslatableError as error:
        raise NotAllowedError(_(error.message) % error.values) from error
    if len(rows) > max_rows:
        raise NotAllowedError(_("This list has more than %(most)s rows: split it.") % {"most": max_rows})
    if not rows:
        raise NotAllowedError(_("The list contains only the header row."))
    return Sheet(table, rows, [_(note.message) % note.values for note in table.notes])


def describe_problem(row: files.Row) -> str:
    """Return why a row does not fit its table, or ""."""
    if not row.problem:
        return ""
    return {
        "quote": _("A quotation mark opens on this row and never closes."),
        "cells": _("This row has more cells than there are columns."),
        "table": _(files.OTHER_TABLE_ERROR),
        "json": _("This line is cut short."),
    }.get(row.problem, _("This row is empty."))


def carry_upload(file: Any) -> dict[str, str]:
    """Return the hidden fields that post a file again: lists are private, so the server does not keep them."""
    file.seek(0)
    return {"file_content": base64.b64encode(file.read()).decode(), "file_name": file.name}


def get_uploads(request: HttpRequest, field: str = "file") -> Any:
    """Return `request.FILES`, or an equivalent whose `field` is the file of `carry_upload`."""
    try:
        content = base64.b64decode(request.POST.get("file_content") or request.POST.get("content", ""))
    except ValueError:
        content = b""
    name = re.sub(r"[^\w .()-]", "_", request.POST.get("file_name", ""))[-100:].strip(". ") or "list"
    return MultiValueDict({field: [SimpleUploadedFile(name, content)]}) if content else request.FILES
