"""Fit text to the column that stores it."""

from typing import Any

from django.db.models import Model


def fit(model: type[Model], name: str, text: str) -> str:
    """Cut text to its field's length. PostgreSQL refuses a longer value, which SQLite would store."""
    field: Any = model._meta.get_field(name)
    return text[: field.max_length]
