"""List the tables copied to the standby laptop, split them into parts (ranges of ids), and serialize their rows."""

import base64
import hashlib
from datetime import UTC, datetime
from functools import cache
from importlib import metadata
from typing import Any

import orjson
from django.apps import apps
from django.db import models
from django.db.migrations.loader import MigrationLoader

from boucle.foundation.core import stored_labels

Model = type[models.Model]

# Credentials and queues never leave the site.
UNCOPIED_APPS = {
    *("account", "auth", "contenttypes", "mfa", "sessions", "socialaccount"),
    *("live", "open_items", "running"),
}
UNCOPIED_MODELS = {
    *("accounts.User_groups", "accounts.User_user_permissions"),
    *("lifecycle.Delivery", "outgoing.MailboxMail", "sms.GatewayState", "personal_data.Ending"),
    *("standby.Laptop", "standby.RestorePoint", "standby.RestorePart"),
}
PART_SIZE, PART_SIZE_WITH_PHOTOS = 256, 8  # ids per part


def list_copied_models() -> list[Model]:
    return [
        model
        for model in apps.get_models(include_auto_created=True)
        if model._meta.app_label not in UNCOPIED_APPS and stored_labels.get_label(model) not in UNCOPIED_MODELS
    ]


def get_part_size(model: Model) -> int | None:
    """Return the number of consecutive ids in each part. None means that the whole table is one part."""
    key: Any = model._meta.pk
    while key.is_relation:
        key = key.target_field
    if not isinstance(key, models.IntegerField):
        return None
    blobs = [field for field in model._meta.concrete_fields if isinstance(field, models.BinaryField)]
    if not blobs:
        return PART_SIZE
    return PART_SIZE_WITH_PHOTOS if blobs[0].null else 1


@cache
def list_migrations() -> list[str]:
    return sorted(f"{app}.{name}" for app, name in MigrationLoader(None).disk_migrations)


def get_version() -> str:
    """Return the release number and a digest of the schema, such as "0.3.0 (1f2e3d4c)"."""
    digest = hashlib.sha256(" ".join(list_migrations()).encode()).hexdigest()[:8]
    return f"{metadata.version('boucle')} ({digest})"


def hash_digests(digests: dict[str, str]) -> str:
    return hashlib.sha256(orjson.dumps(digests, option=orjson.OPT_SORT_KEYS)).hexdigest()


def serialize(value: Any) -> bytes:
    """Return JSON in which dates have the form that Django stores on SQLite, and bytes are `{"base64": …}`."""
    return orjson.dumps(value, default=_serialize_value, option=orjson.OPT_PASSTHROUGH_DATETIME)


def _serialize_value(value: Any) -> Any:
    if isinstance(value, bytes | memoryview):
        return {"base64": base64.b64encode(value).decode()}
    if isinstance(value, datetime) and value.tzinfo:
        value = value.astimezone(UTC).replace(tzinfo=None)
    return str(value)


def decode_bytes(value: Any) -> Any:
    return base64.b64decode(value["base64"]) if isinstance(value, dict) else value
