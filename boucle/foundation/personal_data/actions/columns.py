"""Blank or mask the columns that the inventory declares."""

from collections.abc import Callable
from typing import Any

from django.db import models, transaction

from boucle.foundation.core import stored_labels
from boucle.foundation.personal_data import engine, events, registry
from boucle.foundation.personal_data.registry import Rows
from boucle.foundation.territories.addresses import stored


def delete(rows: Rows) -> int:
    return rows.delete()[0]


def overwrite(rows: Rows, **values: Any) -> int:
    return rows.update(**values)


def blank(rows: Rows, *, keeps_unique: bool = False) -> int:
    """Empty the rows' personal columns and mask the whole of their free text. Dates and counts remain.

    `keeps_unique` skips the columns that two rows cannot share, which the table's role erases in its own way.
    """
    table = registry.TABLES.get(stored_labels.get_label(rows.model))
    if table is None:
        return 0
    unique = {name for each in rows.model._meta.constraints for name in getattr(each, "fields", ()) if keeps_unique}
    fields = [rows.model._meta.get_field(name) for name in table.personal.split() if name not in unique]
    masked = mask(rows, lambda text: text and engine.MASK)
    return rows.update(**{field.name: _get_empty_value(field) for field in fields}) if fields else masked


def mask(rows: Rows, change: Callable[[str], str], *, only: str = "") -> int:
    """Apply `change` to the rows' free text, and return how many rows it altered."""
    names = (only or registry.TABLES[stored_labels.get_label(rows.model)].text).split()
    if not names:
        return 0
    ids = [pk for pk, *values in rows.values_list("pk", *names) if engine.map_strings(values, change) != values]
    if ids:
        with transaction.atomic():
            for pk in ids:
                _mask_row(rows.model._base_manager.filter(pk=pk).order_by(), names, change)
            events.masked.send(sender=rows.model, ids=ids)
    return len(ids)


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
