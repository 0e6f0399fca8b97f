"""Pair a standby laptop with a single-use code, revoke its key, and record its calls and copies."""

import secrets
from datetime import datetime, timedelta
from uuid import UUID

from django.conf import settings
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, ids
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.server.actions.settings import save_settings
from boucle.foundation.server.queries import stored_settings
from boucle.standby.models import Laptop, RestorePoint, StandbyError
from boucle.standby.restores import queries as restores_queries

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
    laptop.code_hash = ""
    laptop.key = ids.generate_secret()
    laptop.paired_at = clock.now()
    laptop.revoked_at = None
    laptop.save()
    return laptop


def revoke_laptop() -> None:
    columns.revoke(Laptop.objects.filter(paired_at__isnull=False, revoked_at=None))


def record_call(*, laptop: Laptop, is_in_use: bool, is_ahead: bool) -> None:
    Laptop.objects.filter(pk=laptop.pk).update(heard_at=clock.now(), is_in_use=is_in_use, is_ahead=is_ahead)
    if not settings.BOUCLE["HAS_LAPTOP"]:
        save_settings(values={stored_settings.LAPTOP: "1"})


def drop_restore_points(*, uids: list[UUID]) -> None:
    RestorePoint.objects.filter(uid__in=uids).delete()


@transaction.atomic
def start_copy(*, laptop: Laptop, since: str) -> datetime:
    """Return the new copy's time, which always increases. Refuse to replace a copy that has what the site lost."""
    earlier = list(Laptop.objects.select_for_update().values_list("served_at", flat=True))
    if restores_queries.is_site_behind(since):
        raise StandbyError(restores_queries.format_restored_error())
    served_at = max([clock.now(), *(each + timedelta.resolution for each in earlier if each)])
    Laptop.objects.filter(pk=laptop.pk).update(served_at=served_at)
    return served_at


def save_digests(*, laptop: Laptop, digests: dict[str, str]) -> None:
    if digests != laptop.digests:
        Laptop.objects.filter(pk=laptop.pk).update(digests=digests)


def record_copy(*, laptop: Laptop, copied_at: datetime, is_in_use: bool) -> None:
    Laptop.objects.filter(pk=laptop.pk).update(copied_at=copied_at, heard_at=clock.now(), is_in_use=is_in_use)
