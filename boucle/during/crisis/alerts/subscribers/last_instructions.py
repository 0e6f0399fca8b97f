"""Look up what each destination was last told to do."""

import hashlib
from collections.abc import Collection, Iterable, Mapping
from typing import NamedTuple

from django.utils.crypto import salted_hmac

from boucle.during.crisis.models import LastInstruction

DIGEST_BYTES = 16


class Told(NamedTuple):
    answer: str
    alert_id: int


def compute_digests(destinations: Iterable[str]) -> dict[str, str]:
    key = salted_hmac("boucle.alerts.told", "", algorithm="sha256").digest()
    return {
        each: hashlib.blake2b(each.encode(), key=key, digest_size=DIGEST_BYTES).hexdigest() for each in destinations
    }


def load(digests: Collection[str]) -> Mapping[str, Told]:
    rows = LastInstruction.objects.filter(digest__in=list(digests)).values_list("digest", "answer", "alert")
    return {digest: Told(answer, alert_id) for digest, answer, alert_id in rows}
