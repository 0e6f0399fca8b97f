"""The state of the standby laptop, as the site knows it."""

from datetime import timedelta
from typing import Any

from django.conf import settings

from boucle.foundation.core import clock
from boucle.standby.models import Conflict, Laptop, Receipt

MAX_COPY_AGE = timedelta(hours=1)
MAX_SILENCE = timedelta(seconds=90)
# A laptop that falls silent may have taken over. After this long, it is more likely in a cupboard.
MAX_UNANNOUNCED_USE = timedelta(days=3)


def describe_presence() -> dict[str, Any]:
    """Say whether the team works on the laptop, and whether what the site receives may fail to reach it."""
    heard = Laptop.objects.defer("digests").filter(heard_at__isnull=False, revoked_at=None)
    laptop = heard.first() if settings.BOUCLE["HAS_LAPTOP"] else None
    if laptop is None or laptop.heard_at is None:
        return {}
    if laptop.is_in_use:
        is_cut_off = laptop.copied_at is None or clock.now() - laptop.copied_at > MAX_SILENCE
    else:
        is_cut_off = MAX_SILENCE < clock.now() - laptop.heard_at < MAX_UNANNOUNCED_USE
    return {"laptop": laptop, "is_cut_off": is_cut_off}


def describe_status() -> dict[str, Any]:
    laptop = Laptop.objects.filter(paired_at__isnull=False, revoked_at=None).first()
    return {
        "laptop": laptop,
        "is_stale": laptop is None or laptop.copied_at is None or clock.now() - laptop.copied_at > MAX_COPY_AGE,
        "receipt": Receipt.objects.defer("mapping").first(),
        "open_conflicts": Conflict.objects.filter(settled_at=None).count(),
    }
