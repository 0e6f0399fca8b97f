"""Queue SMS in the caller's transaction, for the worker to send. Also cancel, expire and purge them."""

import json
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

import orjson
from django.db import connection, transaction
from django.db.models import CharField, QuerySet, Value
from django.db.models.functions import Cast, Concat

from boucle.foundation.core import clock, fast_select, sms, wakeup
from boucle.foundation.sms import backends, events, links, queries
from boucle.foundation.sms.enums import ErrorType, Priority, Status
from boucle.foundation.sms.models import IncomingSms, OptOut, OutgoingSms
from boucle.foundation.territories.models import Territory

DEFAULT_VALIDITY = timedelta(days=1)
RETENTION = timedelta(days=30)
# Numbers are passed as one JSON array: a statement with thousands of parameters is slow to parse, and stays in memory.
NUMBERS_SQL = {"sqlite": "json_each(%s)", "postgresql": "json_array_elements_text(%s::json)"}
ROWS_SQL = {"sqlite": "json_each(%s)", "postgresql": "json_array_elements(%s::json)"}
CELLS_SQL = {
    "sqlite": "json_extract(value, '$[0]'), json_extract(value, '$[1]'), json_extract(value, '$[2]')",
    "postgresql": "value ->> 0, value ->> 1, (value ->> 2)::integer",
}
OWN_COLUMNS = ("number", "text", "segments")


def prepare_text(text: str, territory: Territory | None) -> str:
    """Convert the text to the GSM alphabet and add the sender's name, since recipients do not know the number.

    Links are removed if the gateway blocks them.
    """
    prefix = "" if territory is None or text.startswith(territory.name) else f"{territory.name}: "
    text = sms.transliterate(prefix + text)
    return text if queries.can_send_links() else links.remove_links(text)


@transaction.atomic
def enqueue_many(
    *,
    batch: str,
    numbers: Collection[str],
    text: str,
    territory: Territory | None,
    priority: Priority = Priority.BULK,
    expires_at: datetime | None = None,
    ignores_opt_out: bool = False,
) -> None:
    """Queue the same text for a few thousand mobile numbers, in E.164.

    `batch` is a name for this group of messages, such as "alert:12". Each number gets at most one SMS per batch. If a
    number has replied STOP, its SMS is saved as failed instead of being sent. Set `ignores_opt_out` to send a code that
    the number's owner asked for.
    """
    texts = dict.fromkeys(numbers, text)
    options: dict[str, Any] = {"priority": priority, "expires_at": expires_at, "ignores_opt_out": ignores_opt_out}
    enqueue_each(batch=batch, texts=texts, territory=territory, **options)


@transaction.atomic(savepoint=False)
def enqueue_each(
    *,
    batch: str,
    texts: Mapping[str, str],
    territory: Territory | None,
    priority: Priority = Priority.BULK,
    expires_at: datetime | None = None,
    ignores_opt_out: bool = False,
) -> None:
    """Like `enqueue_many`, with a text for each number."""
    prepared = {text: prepare_text(text, territory) for text in set(texts.values())}
    segments = {text: sms.measure_message(each).texts for text, each in prepared.items()}
    now = clock.now()
    opted_out = set() if ignores_opt_out or not texts else _find_opted_out(texts)
    shared = {
        "batch": batch,
        "priority": priority,
        "territory": territory,
        "created_at": now,
        "expires_at": expires_at or now + DEFAULT_VALIDITY,
    }
    rows = [(number, prepared[text], segments[text]) for number, text in texts.items() if number not in opted_out]
    _insert_copies(OutgoingSms(**shared, next_at=now), rows)
    refused = [(number, "", segments[texts[number]]) for number in opted_out]
    _insert_copies(OutgoingSms(**shared, status=Status.FAILED, error=ErrorType.OPTED_OUT), refused)
    wakeup.wake_workers()


def replace_text(*, messages: QuerySet[OutgoingSms], text: str, territory: Territory | None) -> None:
    """Change the text of these messages, unless they will not be sent again."""
    text = prepare_text(text, territory)
    messages.exclude(text="").update(text=text, segments=sms.measure_message(text).texts)


def _find_opted_out(numbers: Collection[str]) -> set[str]:
    condition = f"WHERE number IN (SELECT value FROM {NUMBERS_SQL[connection.vendor]})"
    return {each.number for each in fast_select.select(OptOut, condition, json.dumps(list(numbers)))}


def _insert_copies(template: OutgoingSms, rows: Sequence[tuple[str, str, int]]) -> None:
    """Insert a copy of a message for each row of `OWN_COLUMNS`. It uses raw SQL, as `bulk_create` is ten times slower.

    It is one statement: `executemany` would wait for the GIL after each row, while it holds the write lock.
    """
    if not rows:
        return
    fields = [field for field in OutgoingSms._meta.concrete_fields if field.name not in ("id", *OWN_COLUMNS)]
    values = [field.get_db_prep_save(getattr(template, field.attname), connection) for field in fields]
    columns = ", ".join(
        connection.ops.quote_name(name) for name in [*OWN_COLUMNS, *(str(each.column) for each in fields)]
    )
    shared = ", ".join(["%s"] * len(fields))
    own = CELLS_SQL[connection.vendor]
    select = f"SELECT {own}, {shared} FROM {ROWS_SQL[connection.vendor]} WHERE true"  # SQLite needs the WHERE
    sql = f"INSERT INTO {OutgoingSms._meta.db_table} ({columns}) {select} ON CONFLICT DO NOTHING"
    with connection.cursor() as cursor:
        cursor.execute(sql, [*values, orjson.dumps(rows).decode()])


def enqueue_sms(
    *,
    batch: str,
    number: str,
    text: str,
    territory: Territory | None,
    priority: Priority = Priority.SINGLE,
    expires_at: datetime | None = None,
    ignores_opt_out: bool = False,
) -> OutgoingSms:
    """Queue one SMS, as `enqueue_many` does, and return its row."""
    enqueue_many(
        batch=batch,
        numbers=[number],
        text=text,
        territory=territory,
        priority=priority,
        expires_at=expires_at,
        ignores_opt_out=ignores_opt_out,
    )
    return OutgoingSms.objects.get(batch=batch, number=number)


def fail_queued(messages: QuerySet[OutgoingSms], error: ErrorType) -> int:
    return messages.filter(status=Status.QUEUED).update(status=Status.FAILED, error=error, next_at=None, text="")


def set_aside(messages: QuerySet[OutgoingSms]) -> None:
    """Take messages out of their batch, which may then write to their numbers again. Those that wait are cancelled."""
    fail_queued(messages, ErrorType.EXPIRED)
    messages.update(text="", batch=Concat("batch", Value(":"), Cast("pk", CharField())))


def cancel_batch(*, batch: str) -> int:
    """Cancel the messages of a batch that have not been sent yet, and return how many."""
    messages = OutgoingSms.objects.filter(batch=batch)
    count = fail_queued(messages, ErrorType.EXPIRED)
    messages.exclude(text="").update(text="")  # without its text, a sent message is never tried again
    return count


def expire_queued() -> int:
    if backends.get_capabilities().late_errors:
        _clear_expired_texts()
    expired = OutgoingSms.objects.filter(status=Status.QUEUED, expires_at__lte=clock.now())
    return fail_queued(expired, ErrorType.EXPIRED) if expired.exists() else 0


def _clear_expired_texts() -> None:
    """Clear the texts that were kept after sending, in case the gateway reported its own failure."""
    kept = OutgoingSms.objects.filter(next_at=None, expires_at__lte=clock.now()).exclude(text="")
    if kept.exists():
        kept.update(text="")


def purge_messages() -> int:
    _clear_expired_texts()
    cutoff = clock.now() - RETENTION
    events.purging.send(sender=OutgoingSms, before=cutoff)
    old = (
        OutgoingSms.objects.filter(created_at__lt=cutoff),
        IncomingSms.objects.filter(received_at__lt=cutoff, next_at=None),
    )
    return sum(rows.delete()[0] for rows in old)
