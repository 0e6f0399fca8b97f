"""Read stored addresses again: after an upgrade, a laptop's hand-back or a new address base."""

from collections import Counter
from collections.abc import Collection
from typing import Any

from django.apps import apps
from django.db import transaction
from django.db.models import F, Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils.translation import gettext as _

from boucle.foundation.core import progress
from boucle.foundation.core.actions import bulk_update
from boucle.foundation.territories import events
from boucle.foundation.territories.addresses import geocoder, reader, stored
from boucle.foundation.territories.addresses.values import Address, Precision
from boucle.foundation.territories.models import Territory, Within
from boucle.foundation.territories.queries import revision_cache

BATCH_SIZE = 500  # rows per transaction, which bounds how long a call for help waits


def finish_upgrade(*, on_progress: progress.Callback | None = None, **kwargs: Any) -> None:
    """A migration may not import the reader. `schema.migrate` passes `on_progress` once every table is current."""
    if on_progress is not None:
        read_missing(on_progress)


def read_missing(on_progress: progress.Callback = progress.ignore) -> None:
    """Read the rows that have no keys, or that a migration marked as outdated. It can be run again after a crash."""
    _Refresh(on_progress).run(Q(address_parts__isnull=True) | Q(address_parts__checksum=stored.OUTDATED))
    events.addresses_upgraded.send(Territory)


def read_again(commune_ids: Collection[int], on_progress: progress.Callback = progress.ignore) -> Counter[str]:
    """Follow a new address base. Return how many addresses no longer match it, by former street."""
    refresh = _Refresh(on_progress)
    refresh.run(Q(searched_in__in=Within.objects.filter(inside__in=commune_ids).values("outside")))
    return refresh.lost


class _Refresh:
    def __init__(self, on_progress: progress.Callback) -> None:
        self.on_progress = on_progress
        self.readers = stored.Readers()
        self.lost: Counter[str] = Counter()

    def run(self, condition: Q) -> None:
        revision_cache.clear()  # it may hold the former base, or even another database's
        tables = [_select_rows(model) for model in apps.get_models() if issubclass(model, stored.Addressed)]
        work = [(rows, list(rows.filter(condition).values_list("pk", flat=True))) for rows in tables]
        total = sum(len(ids) for _rows, ids in work)
        counter = progress.Counter(_("Stored addresses read: %(done)d of %(total)d"), total, self.on_progress)
        for rows, ids in work:
            for start in range(0, len(ids), BATCH_SIZE):
                self._read_batch(rows.filter(pk__in=ids[start : start + BATCH_SIZE]), counter)

    def _read_batch(self, rows: QuerySet[Any], counter: progress.Counter) -> None:
        """Addresses are read before the lock is taken, and saved only on rows that nobody changed meanwhile."""
        readings = {}
        for row in rows:
            address = self._read_row(row)
            if address != stored.load_location(*_get_columns(row)):
                readings[row.pk] = _get_columns(row), address
            counter.advance()
        if not readings:
            return
        with transaction.atomic():
            locked = rows.filter(pk__in=readings).select_for_update(of=("self",))
            changed = [row for row in locked if _get_columns(row) == readings[row.pk][0]]
            for row in changed:
                row.location = readings[row.pk][1]
            bulk_update(changed, stored.COLUMNS)
            events.addresses_read.send(rows.model, ids=[row.pk for row in changed])

    def _read_row(self, row: Any) -> Address:
        own_reader = self.readers[row.searched_in]
        former = stored.load_location(*_get_columns(row)) or Address()
        if former.is_confirmed and former.precision != Precision.WRITTEN:
            address = _keep_confirmed(former, own_reader)
        else:
            address = row.keep_pin(own_reader.read(getattr(row, row.WORDS)))
        if address.pin and row.address_parts is None:
            address = _unpin_guess(address, own_reader.territory)
        if former.is_in_base and address.precision not in (former.precision, Precision.HOUSE):
            self.lost[former.street] += 1
        return address


def _select_rows(model: type[stored.Addressed]) -> QuerySet[Any]:
    paths = model.TERRITORY_PATHS
    rows = model._base_manager.annotate(searched_in=Coalesce(*paths) if len(paths) > 1 else F(paths[0]))
    filled = rows.filter(searched_in__isnull=False).exclude(**{model.WORDS: ""})
    return filled.only(model.WORDS, *stored.COLUMNS).order_by("pk")


def _get_columns(row: stored.Addressed) -> tuple[str, Any, float | None, float | None]:
    return getattr(row, row.WORDS), row.address_parts, row.lat, row.lon


def _keep_confirmed(former: Address, own_reader: reader.Reader) -> Address:
    """A house that the base has lost stays where the person put it."""
    found = own_reader.read(former.label)
    same = [each for each in found.candidates or [found] if each.key == former.key and each.is_in_base]
    if same and former.precision == Precision.HOUSE != same[0].precision:
        return former.confirm_as(same[0])._replace(pin=former.position)
    if same:
        return former.confirm_as(same[0])._replace(pin=former.pin)
    if former.is_in_base:
        return former._replace(precision=Precision.UNKNOWN.value, point=None, pin=former.position)
    return former


def _unpin_guess(address: Address, territory: Territory) -> Address:
    """Earlier releases stored the geocoder's best guess as they did a pin. It must not clear anybody of an order."""
    guess = geocoder.geocode(address.words, inside=territory).only if geocoder.has_addresses(territory) else None
    if guess is None or (guess.lat, guess.lon) != address.pin:
        return address
    return address._replace(pin=None, point=address.point or address.pin)
