"""Create and revoke API keys, and enforce their hourly rate limit."""

from datetime import datetime, timedelta

from django.db import IntegrityError, connection, transaction
from django.utils.translation import gettext as _

from boucle.commons.opendata import rules
from boucle.commons.opendata.models import ApiCall, ApiKey
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, fast_select, ids, text
from boucle.foundation.core.columns import fit
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.territories.models import Territory

PREFIX = "boucle_"  # recognisable by secret scanners
HOUR = timedelta(hours=1)
INCREMENT_CALLS_SQL = (
    "INSERT INTO opendata_apicall (key_id, hour, count) VALUES (%s, %s, 1)"
    " ON CONFLICT (key_id, hour) DO UPDATE SET count = opendata_apicall.count + 1 RETURNING count"
)


def create_key(*, name: str, territory: Territory | None = None, per_hour: int = 60, by: User | None = None) -> str:
    """Create a key and return its secret; only a hash is stored. Raises ImportRefusedError on a duplicate name."""
    secret = PREFIX + ids.generate_secret()
    name = fit(ApiKey, "name", text.clean_line(name))
    if not name or per_hour < 1:
        raise rules.ImportRefusedError(_("A key needs a name, and may write at least once an hour."))
    try:
        with transaction.atomic():
            ApiKey.objects.create(
                name=name,
                secret_hash=ids.hash_secret(secret),
                territory=territory,
                per_hour=per_hour,
                created_by=by,
                created_at=clock.now(),
            )
    except IntegrityError:
        raise rules.ImportRefusedError(_("A key is already called “%(name)s”.") % {"name": name}) from None
    return secret


def revoke_key(*, name: str) -> None:
    """Revoke an API key. Raises ImportRefusedError if no active key has this name."""
    if not columns.revoke(ApiKey.objects.filter(name=name, revoked_at__isnull=True)):
        raise rules.ImportRefusedError(_("No key is called “%(name)s”.") % {"name": name})


def check_limit(*, key: ApiKey) -> None:
    """Raise RateLimitError if the key has no call left this hour. It only reads, so a refusal costs little."""
    hour = connection.ops.adapt_datetimefield_value(_get_current_hour())
    if fast_select.fetch_rows(ApiCall, "WHERE key_id = %s AND hour = %s AND count >= %s", key.pk, hour, key.per_hour):
        raise _build_limit_error()


def record_call(*, key: ApiKey) -> None:
    """Count one write attempt against the key's hourly limit. Raises RateLimitError if the limit is exceeded."""
    with connection.cursor() as cursor:
        cursor.execute(INCREMENT_CALLS_SQL, [key.pk, connection.ops.adapt_datetimefield_value(_get_current_hour())])
        [[call_count]] = cursor.fetchall()
    if call_count > key.per_hour:
        raise _build_limit_error()


def _get_current_hour() -> datetime:
    return clock.now().replace(minute=0, second=0, microsecond=0)


def _build_limit_error() -> rules.RateLimitError:
    return rules.RateLimitError(max(1, round((_get_current_hour() + HOUR - clock.now()).total_seconds())))


def purge_old_calls() -> int:
    count, _details = ApiCall.objects.filter(hour__lt=clock.now() - 2 * HOUR).delete()
    return count
