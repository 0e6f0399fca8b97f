"""Mark a site as restored, and as up to date again."""

from datetime import datetime

from django.db.models import F

from boucle.foundation.core import clock
from boucle.foundation.server.models import StoredSetting
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.territories.models import Territory


def mark_restored(*, made_at: datetime) -> None:
    """The backup may itself be of a restored site that nobody had confirmed: the doubt then starts earlier."""
    since, _is_new = StoredSetting.objects.get_or_create(
        name=stored_settings.RESTORED_TO, defaults={"value": made_at.isoformat()}
    )
    period = f"{since.value}/{clock.now().isoformat()}"
    StoredSetting.objects.update_or_create(name=stored_settings.LOST_PERIOD, defaults={"value": period})


def mark_up_to_date() -> None:
    StoredSetting.objects.filter(name=stored_settings.RESTORED_TO).delete()
    Territory.objects.update(revision=F("revision") + 1)


def confirm_restore() -> None:
    """Staff also vouch for the erasures and ended access, which a refill alone does not prove."""
    StoredSetting.objects.filter(name=stored_settings.UNCHECKED_SINCE).delete()
    mark_up_to_date()
    stored_settings.refresh()
