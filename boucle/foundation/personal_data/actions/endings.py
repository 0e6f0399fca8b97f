"""Record what was ended, so that restoring an older backup ends it again. Rows and numbers are named by keyed hashes.

Record only what somebody chose to end. A purge runs again by itself, and any other deletion may be the very mistake
that the restore repairs.
"""

import logging
from collections.abc import Callable, Collection, Iterable
from contextvars import ContextVar
from typing import Any

from django.db import transaction
from django.db.models import Model
from django.utils.crypto import salted_hmac

from boucle.foundation.core import clock, stored_labels
from boucle.foundation.personal_data.models import Ending
from boucle.foundation.personal_data.registry import Rows, select_all

logger = logging.getLogger("boucle.copies")
DIGEST_LENGTH = 24
# After a restore, a new row can get the id of a lost one. The first of these columns that it has tells them apart.
STAMPS = ("uid", "form_key", "created_at", "joined_at", "invited_at", "consent_at")

# By kind, the function that takes an ending's content. `boucle.site.replays` fills it.
REPLAYS: dict[str, Callable[..., object]] = {}
_scans: ContextVar[dict[str, Any] | None] = ContextVar("scans", default=None)  # set during a replay


def record(kind: str, **content: Any) -> None:
    if _scans.get() is None:
        Ending.objects.create(kind=kind, content=content, at=clock.now())


def record_rows(kind: str, rows: Rows | Model, **content: Any) -> None:
    """Call it before the rows change. Its replay gets them as its first argument."""
    if isinstance(rows, Model):
        rows = select_all(stored_labels.get_label(rows)).filter(pk=rows.pk)
    if digests := list(hash_rows(rows)):
        record(kind, model=stored_labels.get_label(rows.model), digests=digests, **content)


def delete(rows: Rows) -> None:
    """Delete rows for good."""
    record_rows("delete", rows)
    rows.delete()


def revoke(rows: Rows) -> int:
    """Set `revoked_at`, for good."""
    record_rows("update", rows, revoked_at=clock.now().isoformat())
    return rows.update(revoked_at=clock.now())


def replay(endings: Iterable[Ending]) -> list[Ending]:
    """Apply and store those that this database lacks, oldest first. Return those that could not be applied."""
    known = set(Ending.objects.values_list("uid", flat=True))
    failed = []
    token = _scans.set({})
    for ending in sorted((each for each in endings if each.uid not in known), key=lambda each: (each.at, each.uid)):
        try:
            with transaction.atomic():
                _apply(ending)
        except Exception:  # the site must come back all the same, and staff are told what to check
            logger.warning("ending not replayed", exc_info=True)
            failed.append(ending)
    _scans.reset(token)
    return failed


def compute_digest(text: str) -> str:
    return salted_hmac("boucle.endings", text, algorithm="sha256").hexdigest()[:DIGEST_LENGTH]


def hash_rows(rows: Rows) -> dict[str, Any]:
    """Return the rows' ids, by digest."""
    names = {field.name for field in rows.model._meta.concrete_fields}
    stamp = next((each for each in STAMPS if each in names), "pk")
    return {compute_digest(f"{pk} {value}"): pk for pk, value in rows.values_list("pk", stamp)}


def select_rows(model: str, digests: Collection[str]) -> Rows:
    ids = scan_once(model, lambda: hash_rows(select_all(model)))
    return select_all(model).filter(pk__in=[ids[each] for each in digests if each in ids])


def scan_once(name: str, scan: Callable[[], dict[str, Any]]) -> dict[str, Any]:
    """A hash is recognised only by hashing every candidate, which a replay does once for each table."""
    scans = _scans.get()
    if scans is None:
        return scan()
    if name not in scans:
        scans[name] = scan()
    found: dict[str, Any] = scans[name]
    return found


def _apply(ending: Ending) -> None:
    content = dict(ending.content)
    rows = [select_rows(content.pop("model"), content.pop("digests"))] if "model" in content else []
    REPLAYS[ending.kind](*rows, **content)
    Ending.objects.create(uid=ending.uid, kind=ending.kind, content=ending.content, at=ending.at)
