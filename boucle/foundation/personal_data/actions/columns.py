"""The shared steps that take something back: delete, overwrite, revoke, blank and mask. Each records its ending."""

from collections.abc import Callable, Collection, Iterable
from datetime import datetime
from typing import Any

from django.db import models, transaction

from boucle.foundation.core import clock, stored_labels
from boucle.foundation.personal_data import engine, events, registry
from boucle.foundation.personal_data.actions import endings
from boucle.foundation.personal_data.registry import Rows
from boucle.foundation.territories.addresses import stored


@transaction.atomic(savepoint=False)
def delete(rows: Rows | models.Model) -> int:
    endings.record_rows("delete", rows)
    return rows.delete()[0]


@transaction.atomic(savepoint=False)
def overwrite(rows: Rows | models.Model, **values: Any) -> int:
    """Write values that close a link, end a consent or hide a row. They go in the journal, so none is personal."""
    if isinstance(rows, models.Model):
        for name, value in values.items():
            setattr(rows, name, value)
        rows = rows._meta.model._base_manager.filter(pk=rows.pk)
    written = {name: value.isoformat() if isinstance(value, datetime) else value for name, value in values.items()}
    endings.record_rows("update", rows, **written)
    return rows.update(**values)


def revoke(rows: Rows) -> int:
    return overwrite(rows, revoked_at=clock.now())


@transaction.atomic(savepoint=False)
def blank(rows: Rows, *, keeps_unique: bool = False) -> int:
    """Empty the rows' personal columns and mask the whole of their free text. Dates and counts remain.

    `keeps_unique` skips the columns that two rows cannot share, which the table's role erases in its own way.
    """
    table = registry.TABLES.get(stored_labels.get_label(rows.model))
    if table is None:
        return 0
    endings.record_rows("blank", rows, keeps_unique=keeps_unique)
    unique = {name for each in rows.model._meta.constraints for name in getattr(each, "fields", ()) if keeps_unique}
    fields = [rows.model._meta.get_field(name) for name in table.personal.split() if name not in unique]
    with endings.unrecorded():
        masked = mask(rows, lambda text: text and engine.MASK)
    return rows.update(**{field.name: _get_empty_value(field) for field in fields}) if fields else masked


def mask(rows: Rows, change: Callable[[str], str], *, only: str = "") -> int:
    """Apply `change` to the rows' free text, and return how many rows it altered."""
    names = (only or registry.TABLES[stored_labels.get_label(rows.model)].text).split()
    if not names:
        return 0
    found = rows.values_list("pk", *names)
    altered = {pk: values for pk, *values in found if engine.map_strings(values, change) != values}
    if altered:
        with transaction.atomic():
            _record_mask(rows.model, altered, change, only)
            for pk in altered:
                _mask_row(rows.model._base_manager.filter(pk=pk).order_by(), names, change)
            events.masked.send(sender=rows.model, ids=list(altered))
    return len(altered)


def replay_mask(rows: Rows, *, masked: list[str], only: str) -> bool:
    digests = set(masked)
    return bool(mask(rows, lambda text: engine.Terms(recognise_phrases([text], digests)).mask(text), only=only))


def recognise_phrases(texts: Iterable[str], digests: Collection[str]) -> list[str]:
    """Return the passages of these texts that the journal names by their hash."""
    phrases = {phrase for text in texts for phrase in engine.iter_phrases(text)}
    return sorted(each for each in phrases if endings.compute_digest(each) in digests)


def _record_mask(model: Any, altered: dict[Any, list[Any]], change: Callable[[str], str], only: str) -> None:
    if endings.is_recording():
        texts = engine.list_strings(altered)
        phrases = {phrase for text in texts for phrase in engine.list_removed_phrases(text, change(text))}
        rows = model._base_manager.filter(pk__in=altered)
        endings.record_rows("mask", rows, masked=sorted(map(endings.compute_digest, phrases)), only=only)


def _mask_row(row: Rows, names: list[str], change: Callable[[str], str]) -> None:
    for old in row.select_for_update().values(*names):
        new = engine.map_strings(old, change)
        values = {name: _fit(row.model._meta.get_field(name), new[name]) for name in names if new[name] != old[name]}
        if issubclass(row.model, stored.Addressed) and row.model.WORDS in values:
            values |= dict.fromkeys(stored.COLUMNS)  # they would still give the address
        row.update(**values)


def _fit(field: Any, value: Any) -> Any:
    if isinstance(field, models.EmailField | models.URLField):
        return ""
    if isinstance(field, models.CharField) and field.max_length and len(value) > field.max_length:
        return value[: field.max_length - len(engine.MASK)] + engine.MASK
    return value


def _get_empty_value(field: Any) -> Any:
    if field.null:
        return None
    if isinstance(field, models.BinaryField):
        return b""
    return field.get_default() if field.blank or field.has_default() else engine.MASK
