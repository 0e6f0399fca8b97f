"""Pair a standby laptop with a single-use code, revoke its key, and record when it last copied the site."""

import secrets
from datetime import datetime, timedelta

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, ids
from boucle.standby.models import Laptop, StandbyError

CODE_LIFETIME = timedelta(hours=1)
CODE_GROUPS, GROUP_LENGTH = 3, 4  # 60 bits


@transaction.atomic
def create_pairing_code() -> str:
    """Return a new code, which replaces any unused one."""
    code = "-".join("".join(secrets.choice(ids.ALPHABET) for _ in range(GROUP_LENGTH)) for _ in range(CODE_GROUPS))
    Laptop.objects.filter(paired_at=None).delete()
    Laptop.objects.create(code_hash=ids.hash_secret(ids.normalize_code(code)), created_at=clock.now())
    return code


@transaction.atomic
def redeem_pairing_code(*, code: str) -> Laptop:
    """Return the code's Laptop with a new key.

    Revoke any other laptop, because two laptops would create clashing ids.
    """
    unused = Laptop.objects.select_for_update().filter(paired_at=None, created_at__gt=clock.now() - CODE_LIFETIME)
    laptop = unused.filter(code_hash=ids.hash_secret(ids.normalize_code(code))).first()
    if laptop is None:
        raise StandbyError(_("This code is wrong, already used or over an hour old. Ask the site for a new one."))
    revoke_laptop()
    laptop.code_hash, laptop.key, laptop.paired_at, laptop.revoked_at = "", ids.generate_secret(), clock.now(), None
    laptop.save()
    return laptop


def revoke_laptop() -> None:
    Laptop.objects.filter(paired_at__isnull=False, revoked_at=None).update(revoked_at=clock.now())


def record_copy(*, laptop: Laptop, copied_at: datetime) -> None:
    Laptop.objects.filter(pk=laptop.pk).update(copied_at=copied_at)
