"""Track what imports add, so that an undo removes only what nobody has edited or confirmed since."""

from collections.abc import Iterable, Sequence
from datetime import timedelta
from typing import Any

from django.db.models import Model
from django.utils.crypto import salted_hmac

from boucle.commons.imports.models import Addition
from boucle.foundation.core import clock, stored_labels

UNDO_PERIOD = timedelta(days=1)
# These change when a neighbour is added or a letter is printed, which is no edit.
IGNORED_FIELDS = frozenset({"position", "rank", "number", "code_hash"})
CONTACT_PATHS = ("contact__name", "contact__phone", "contact__email", "contact__street")


def record_additions(model: type[Model], ids: Sequence[int]) -> None:
    digests = _compute_digests(model, ids)
    label = stored_labels.get_label(model)
    now = clock.now()
    Addition.objects.bulk_create(Addition(model=label, record_id=pk, digest=digests[pk], at=now) for pk in digests)


def confirm(model: type[Model], ids: Iterable[int]) -> None:
    """Note that an import lists these stored records, so that undoing the one that added them keeps them."""
    Addition.objects.filter(model=stored_labels.get_label(model), record_id__in=list(ids)).delete()


def split_additions(model: type[Model], ids: Sequence[int]) -> tuple[list[int], list[Any]]:
    """Return the ids of the records that are still as they were imported, and the other records."""
    additions = Addition.objects.filter(model=stored_labels.get_label(model), record_id__in=ids)
    imported = dict(additions.values_list("record_id", "digest"))
    current = _compute_digests(model, ids)
    untouched = [pk for pk in current if current[pk] == imported.get(pk)]
    return untouched, list(model._base_manager.filter(pk__in=current.keys() - untouched).order_by("pk"))


def purge_additions() -> int:
    return Addition.objects.filter(at__lt=clock.now() - UNDO_PERIOD).delete()[0]


def _compute_digests(model: type[Model], ids: Sequence[int]) -> dict[int, str]:
    paths = [field.name for field in model._meta.concrete_fields if field.name not in IGNORED_FIELDS]
    paths += CONTACT_PATHS if "contact" in paths else ()
    rows = model._base_manager.filter(pk__in=ids).order_by("pk").values_list("pk", *paths)
    return {row[0]: salted_hmac("boucle.imports", repr(row), algorithm="sha256").hexdigest()[:32] for row in rows}
