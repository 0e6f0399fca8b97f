"""A person's data as JSON, with the information that GDPR article 15 requires."""

import base64
from collections.abc import Iterable
from typing import Any

import orjson
from django.db import models

from boucle.foundation.core import clock, stored_labels
from boucle.foundation.personal_data import queries, registry


def build_json(results: Iterable[queries.Result]) -> bytes:
    content = {"exported_at": clock.now(), "records": [_describe(each) for each in results]}
    return orjson.dumps(content, default=_encode, option=orjson.OPT_INDENT_2)


def _describe(result: queries.Result) -> dict[str, Any]:
    activity = result.activity
    source = result.source
    tables = []
    if isinstance(source, registry.Role):  # the rest of a text that only mentions the person is about others
        tables = [registry.select_all(source.model).filter(pk=result.pk), *queries.select_related(source, [result.pk])]
    return {
        "type": result.label,
        "summary": result.summary,
        "purpose": activity.purpose,
        "legal_basis": activity.basis.label,
        "recipients": activity.recipients,
        "retention": activity.retention_text,
        "data": [_serialize(row) for rows in tables for row in rows],
    }


def _serialize(row: models.Model) -> dict[str, Any]:
    table = registry.TABLES.get(stored_labels.get_label(row))
    declared = table.own_columns if table else set()
    values = {}
    for field in row._meta.concrete_fields:
        if field.choices:
            values[field.name] = getattr(row, f"get_{field.name}_display")()
        elif field.name in declared or isinstance(field, models.DateField | models.SmallIntegerField):
            values[field.name] = getattr(row, field.attname)
    return {name: value for name, value in values.items() if value}


def _encode(value: Any) -> str:
    return base64.b64encode(value).decode() if isinstance(value, bytes | memoryview) else str(value)
