"""The state of the standby laptop, as the site knows it."""

from datetime import timedelta
from typing import Any

from boucle.foundation.core import clock
from boucle.standby.models import Conflict, Laptop, Receipt

MAX_COPY_AGE = timedelta(hours=1)


def describe_status() -> dict[str, Any]:
    laptop = Laptop.objects.filter(paired_at__isnull=False, revoked_at=None).first()
    return {
        "laptop": laptop,
        "is_stale": laptop is None or laptop.copied_at is None or clock.now() - laptop.copied_at > MAX_COPY_AGE,
        "receipt": Receipt.objects.defer("mapping").first(),
        "open_conflicts": Conflict.objects.filter(settled_at=None).count(),
    }
