"""A commune's archive: a ZIP file, streamed as it is written. `docs/reference/commune-archive.md` describes it."""

import zipfile
from collections.abc import Iterable, Iterator
from itertools import chain
from typing import Any

import orjson
from django.db import models
from django.utils import timezone

from boucle.before.plans.models import Plan
from boucle.before.plans.printing import content, documents
from boucle.before.town.models import Risk
from boucle.before.town.records import types
from boucle.before.town.records.forms import SHEET_FIELDS
from boucle.before.town.records.queries import select_records
from boucle.commons.opendata.exports import csv_file
from boucle.commons.opendata.queries import records
from boucle.during.crisis.alerts.subscribers.queries import annotate_opt_outs
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.log import exports as log_exports
from boucle.during.crisis.models import AlertSubscriber, Room
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.foundation.core import clock, csv_writer, stored_labels
from boucle.foundation.documents.office import odt
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.personal_data.registry import Rows
from boucle.foundation.territories.models import Territory
from boucle.site.membership import tables

FORMAT_VERSION = 1
CHUNK_ROWS = 500
EXTENSIONS = {b"%PDF": "pdf", b"RIFF": "webp", b"\xff\xd8\xff": "jpg", b"\x89PNG": "png"}
PUBLISHED_KINDS = {"listings": "initiative", "lessons": "lesson"}

File = tuple[str, Iterable[bytes]]


class _Pipe:
    """What `zipfile` writes to. It cannot seek, so each file's size follows its content."""

    def __init__(self) -> None:
        self.chunks: list[bytes] = []

    def write(self, chunk: bytes) -> int:
        self.chunks.append(chunk)
        return len(chunk)

    def flush(self) -> None:
        """`drain` hands the bytes over."""

    def drain(self) -> Iterator[bytes]:
        chunks = self.chunks
        self.chunks = []
        if chunks:
            yield b"".join(chunks)


def stream_archive(commune: Territory) -> Iterator[bytes]:
    """A ZIP file ends with its index, so an archive that broke off does not open."""
    pipe: Any = _Pipe()
    manifest = {"format": FORMAT_VERSION, "code": commune.code, "name": commune.name, "exported_at": clock.now()}
    files = chain([("manifest.json", [orjson.dumps(manifest)])], iter_lists(commune), _iter_tables(commune))
    with zipfile.ZipFile(pipe, "w") as archive:
        for name, chunks in files:
            entry = zipfile.ZipInfo(name, timezone.localtime(clock.now()).timetuple()[:6])
            entry.compress_type = zipfile.ZIP_DEFLATED
            with archive.open(entry, "w") as file:
                for chunk in chunks:
                    file.write(chunk)
                    yield from pipe.drain()
    yield from pipe.drain()


def iter_lists(commune: Territory) -> Iterator[File]:
    """Yield the files that people open, and that Boucle's importers read."""
    yield "register.csv", _stream_csv(_iter_register(commune))
    yield "subscribers.csv", _stream_csv(_iter_subscribers(commune))
    yield "records/risks.csv", _stream_csv(_iter_risks(commune))
    for each in (type_ for type_ in types.TYPES if type_.model is not Risk):
        yield f"records/{each.content}.csv", _stream_csv(_iter_records(each, commune))
    for name, kind in PUBLISHED_KINDS.items():
        ids = Contribution.objects.filter(territory=commune, kind=kind).order_by("pk").values_list("pk", flat=True)
        yield f"{name}.csv", csv_file.stream(records.iter_by_ids(kind, list(ids)), is_for_excel=True)
    for plan in Plan.objects.filter(territory=commune):
        document = documents.build_plan_document(content.load_plan_content(plan, is_staff=True))
        yield f"plans/{plan.slug}.odt", [odt.render_odt(document)]
    for room in Room.objects.filter(situation__territory=commune).select_related("situation"):
        yield f"logs/{room.situation.slug}.csv", log_exports.stream_csv(room, room.entries.order_by("number"))


def _stream_csv(rows: csv_writer.Rows) -> Iterator[bytes]:
    return csv_writer.stream_rows(rows, for_excel=True)


def _iter_register(commune: Territory) -> Iterator[list[Any]]:
    yield ["name", "address", "phone", "remarks"]
    for each in RegisteredPerson.objects.filter(territory=commune).select_related("contact").iterator(CHUNK_ROWS):
        yield [each.contact.name, each.contact.street, " / ".join(each.phones), each.remarks]


def _iter_subscribers(commune: Territory) -> Iterator[list[Any]]:
    """The consent is the day on which they subscribed. It is "no" after a STOP, so that no import enrols them."""
    yield ["name", "address", "phone", "email", "language", "consent", "remarks"]
    confirmed = AlertSubscriber.objects.filter(territory=commune, confirmed_at__isnull=False)
    rows: Rows = annotate_opt_outs(confirmed.exclude(channel=AlertChannel.PUSH))
    for each in rows.iterator(CHUNK_ROWS):
        email = each.destination if each.channel == AlertChannel.EMAIL else ""
        numbers = each.other_numbers if email else [each.destination, *each.other_numbers]
        consent = "no" if each.has_opted_out else timezone.localdate(each.confirmed_at).isoformat()
        yield [each.name, each.address, " / ".join(numbers), email, each.language, consent, each.remarks]


def _iter_risks(commune: Territory) -> Iterator[list[Any]]:
    """The first columns are those of the national list (GASPAR), which is what the import of risks reads."""
    yield ["cod_commune", "lib_commune", "lib_risque", "num_risque", "hazard", "consequence", *SHEET_FIELDS]
    for each in select_records(Risk, commune):
        own = [getattr(each, name) for name in ("label", "code", "hazard", "consequence", *SHEET_FIELDS)]
        yield [commune.code, commune.name, *own]


def _iter_records(type_: types.EntryType, commune: Territory) -> Iterator[list[Any]]:
    details = ("name", "phone", "email") if type_.has_contact else ()
    names = [name for name in type_.fields if name != "source"]  # an import has no such column
    yield [*names, *(f"contact_{name}" for name in details)]
    rows: Rows = select_records(type_.model, commune)
    for each in rows.select_related(*(field.name for field in type_.model._meta.fields if field.is_relation)):
        cells = (getattr(each, name) for name in names)
        own = [str(cell) if isinstance(cell, models.Model) else cell for cell in cells]
        yield [*own, *(getattr(each.contact, name, "") for name in details)]


def _iter_tables(commune: Territory) -> Iterator[File]:
    for rows in (each.order_by("pk") for each in tables.iter_tables(commune) if each.exists()):
        label = stored_labels.get_label(rows.model)
        columns = tables.list_columns(rows.model)
        binary = [each.attname for each in columns if isinstance(each, models.BinaryField)]
        yield (
            f"tables/{label}.jsonl",
            _stream_json(rows, [each.attname for each in columns if each.attname not in binary]),
        )
        for name in binary:
            for pk, stored in rows.filter(**{f"{name}__isnull": False}).values_list("pk", name).iterator(1):
                if data := bytes(stored):
                    extension = next((each for start, each in EXTENSIONS.items() if data.startswith(start)), "bin")
                    yield f"files/{label}/{pk}-{name}.{extension}", [data]


def _stream_json(rows: Rows, names: list[str]) -> Iterator[bytes]:
    for row in rows.values(*names).iterator(CHUNK_ROWS):
        if rows.model is AlertSubscriber and row["channel"] == AlertChannel.PUSH:
            row["destination"] = ""  # whoever has this URL can write to the browser
        yield orjson.dumps(row, default=str, option=orjson.OPT_APPEND_NEWLINE)
