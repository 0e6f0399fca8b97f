"""A source is added, switched off or on, read at once, removed."""

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.watch.enums import SourceVariety
from boucle.during.watch.models import Source
from boucle.during.watch.sources import outside_alerts
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.territories.models import Territory

MOST_SOURCES = 50  # of a territory


def check_decides(territory: Territory, user: User) -> None:
    """The members who decide on everything in the territory. Raises PermissionDenied for anybody else."""
    accounts.check(user, Right.DECIDE, territory_id=territory.pk, theme_id=None)


@transaction.atomic
def add_source(
    *, territory: Territory, user: User, variety: SourceVariety, address: str, query: str = "", name: str = ""
) -> Source:
    """Read within seconds. The same again gives the one that is there, switched on."""
    check_decides(territory, user)
    there = Source.objects.filter(territory=territory, address=address, query=query).first()
    if there is not None:
        switch_source(source=there, user=user, is_on=True)
        return there
    if Source.objects.filter(territory=territory).count() >= MOST_SOURCES:
        raise NotPossible(_("Fifty sources are watched already: remove one first."))
    outside_alerts.renew_pages([territory.pk])
    return Source.objects.create(
        territory=territory,
        variety=variety,
        name=texts.clean_line(name)[:120] or address[:120],
        address=address,
        query=query,
        next_at=clock.now(),
        added_by=user,
    )


@transaction.atomic
def switch_source(*, source: Source, user: User, is_on: bool) -> None:
    """Off: asked no more, and its alerts are shown no more. On: read at once."""
    check_decides(source.territory, user)
    source.is_on, source.next_at, source.failures, source.trouble = is_on, clock.now(), 0, ""
    source.save(update_fields=["is_on", "next_at", "failures", "trouble"])
    outside_alerts.renew_pages([source.territory_id])


@transaction.atomic
def remove_source(*, source: Source, user: User) -> None:
    """Its alerts go with it; the messages that it brought stay in their room."""
    check_decides(source.territory, user)
    source.delete()
    outside_alerts.renew_pages([source.territory_id])
