"""Apply a submission exactly once, and purge old receipts."""

import base64
import hashlib
import zlib
from collections.abc import Callable
from datetime import timedelta
from typing import Any
from uuid import UUID

import orjson
from cryptography.fernet import Fernet
from django.db import transaction

from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, fast_select, write_lock
from boucle.foundation.offline.models import Receipt

RETENTION = timedelta(days=30)

ResponseData = dict[str, Any]  # has an HTTP `status`


def apply_once(*, key: UUID, apply: Callable[[], ResponseData]) -> tuple[ResponseData, bool]:
    """Run `apply` and store its response in one transaction. Return the response, and whether it is a stored one.

    A 4xx response is not stored, so the form can be sent again. Its database writes are kept, because a rejected form
    may still have raised an alarm. A 5xx response rolls everything back.
    """
    if stored := _load_response(key):
        return stored, True
    with write_lock.atomic_from_first_write():
        result = apply()
        if result["status"] >= 500:
            transaction.set_rollback(True)
            return result, False
        if result["status"] < 400 and _store_response(key, result):
            return result, False
        if stored := _load_response(key):  # a copy of this submission was applied meanwhile
            transaction.set_rollback(True)
            return stored, True
    return result, False


def _derive_keys(key: UUID) -> tuple[str, Fernet]:
    digest = hashlib.sha512(key.bytes).digest()
    return digest[:32].hex(), Fernet(base64.urlsafe_b64encode(digest[32:]))


def _load_response(key: UUID) -> ResponseData | None:
    key_hash, cipher = _derive_keys(key)
    receipt = fast_select.get_by_unique_field(Receipt, "key_hash", key_hash)
    if receipt is None:
        return None
    return dict(orjson.loads(zlib.decompress(cipher.decrypt(bytes(receipt.answer)))))


def _store_response(key: UUID, result: ResponseData) -> bool:
    """Return False if the key is taken. On PostgreSQL, this waits for a transaction that is taking it."""
    key_hash, cipher = _derive_keys(key)
    answer = cipher.encrypt(zlib.compress(orjson.dumps(result), zlib.Z_BEST_SPEED))
    return core_actions.insert(Receipt(key_hash=key_hash, answer=answer, at=clock.now()), unless_taken="key_hash")


def purge_receipts() -> int:
    return Receipt.objects.filter(at__lt=clock.now() - RETENTION).delete()[0]
