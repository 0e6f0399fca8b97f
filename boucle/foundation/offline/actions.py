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
from boucle.foundation.core import clock
from boucle.foundation.offline.models import Receipt

RETENTION = timedelta(days=30)

ResponseData = dict[str, Any]  # has an HTTP `status`


@transaction.atomic
def apply_once(*, key: UUID, apply: Callable[[], ResponseData]) -> ResponseData:
    """Run `apply` and store its response in one transaction. If this key was already used, return the stored response.

    A 4xx response is not stored, so the form can be sent again. Its database writes are kept, because a rejected form
    may still have raised an alarm. A 5xx response rolls everything back.
    """
    digest = hashlib.sha512(key.bytes).digest()
    cipher = Fernet(base64.urlsafe_b64encode(digest[32:]))
    # Inserted first, so that a concurrent repeat waits on the primary key.
    receipt = Receipt(key_hash=digest[:32].hex(), at=clock.now())
    if not core_actions.insert(receipt, unless_taken="key_hash"):
        receipt.refresh_from_db()
        return dict(orjson.loads(zlib.decompress(cipher.decrypt(bytes(receipt.answer)))))
    result = apply()
    if result["status"] >= 500:
        transaction.set_rollback(True)
    elif result["status"] >= 400:
        receipt.delete()
    else:
        receipt.answer = cipher.encrypt(zlib.compress(orjson.dumps(result)))
        core_actions.bulk_update([receipt], ["answer"])
    return result


def purge_receipts() -> int:
    return Receipt.objects.filter(at__lt=clock.now() - RETENTION).delete()[0]
