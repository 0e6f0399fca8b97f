"""A campaign begins with its list; each caller takes the next person; at the end everybody is deleted."""

from collections.abc import Sequence
from datetime import timedelta

from django.db import transaction
from django.db.models import Count, Q
from django.utils.translation import gettext as _

from boucle.during.exchange.actions import flag_callee
from boucle.during.exchange.calls.lists import ListedPerson
from boucle.during.exchange.enums import TO_RING, Outcome
from boucle.during.exchange.models import Callee, Campaign
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.situations import queries as situations
from boucle.foundation.territories.models import Territory

ON_THE_TELEPHONE = timedelta(minutes=20)
KEPT = timedelta(days=60)  # a campaign that nobody ended
AGAIN_AFTER = timedelta(hours=1)  # where nobody answers
MOST = 5000


@transaction.atomic
def begin_campaign(
    *, territory: Territory, user: User, name: str, script: str, people: Sequence[ListedPerson]
) -> Campaign:
    if not people:
        raise NotPossible(_("The list has nobody with a telephone number."))
    if len(people) > MOST:
        raise NotPossible(_("The list has more than %(most)d people: cut it by district.") % {"most": MOST})
    now = clock.now()
    campaign = Campaign.objects.create(
        territory=territory,
        situation=situations.current(territory),
        name=texts.clean_line(name)[:120],
        script=texts.clean(script),
        created_by=user,
        created_at=now,
    )
    contacts = Contact.objects.bulk_create(
        Contact(
            purpose=Purpose.DIRECTORY,
            name=person.details.name,
            phone=person.details.phone,
            street=person.details.street,
            consent_at=now,
            keep_until=clock.today() + KEPT,
        )
        for person in people
    )
    Callee.objects.bulk_create(
        Callee(campaign=campaign, contact=contact, known=person.known, due_at=now)
        for contact, person in zip(contacts, people, strict=True)
    )
    return campaign


@transaction.atomic
def take_next(*, campaign: Campaign, user: User) -> Callee | None:
    """The one that this caller has already, else whoever waits longest and whom nobody has on the telephone; None when
    nobody is to be rung now."""
    now = clock.now()
    Campaign.objects.select_for_update().get(pk=campaign.pk)  # two callers never take the same person
    waiting = campaign.callees.filter(outcome__in=TO_RING)
    callee = waiting.filter(taken_by=user, taken_until__gt=now).first()
    if callee is None:
        callee = waiting.filter(Q(taken_until=None) | Q(taken_until__lte=now), due_at__lte=now).first()
    if callee is not None:
        callee.taken_by, callee.taken_until = user, now + ON_THE_TELEPHONE
        callee.save(update_fields=["taken_by", "taken_until"])
    return callee


@transaction.atomic
def note_call(*, callee: Callee, outcome: Outcome, heard: str = "", hours: int = 0) -> Callee:
    """`hours`: until they are rung again. Raises NotPossible when the campaign has ended."""
    locked = Callee.objects.select_for_update(of=("self",)).select_related("campaign").filter(pk=callee.pk).first()
    if locked is None or locked.campaign.ended_at is not None:
        raise NotPossible(_("This campaign is over: nothing more is kept of anybody."))
    if outcome == Outcome.EMERGENCY:
        flag_callee(callee=locked)
    locked.outcome, locked.heard = outcome, texts.clean(heard)[:500] or locked.heard
    locked.calls += 1
    locked.due_at = clock.now() + (timedelta(hours=hours) or AGAIN_AFTER)
    locked.taken_by = locked.taken_until = None
    locked.save()
    return locked


@transaction.atomic
def end_campaign(*, campaign: Campaign, left: int = 0) -> Campaign:
    """Only counts stay. `left`: how many whoever ends it knows to be still to ring.

    Raises NotPossible while somebody is in an emergency or waits for a visit, or more people are to be rung."""
    locked = Campaign.objects.select_for_update().get(pk=campaign.pk)
    if locked.ended_at is not None:
        return locked
    counts = count_outcomes(locked)
    if counts[Outcome.EMERGENCY] or counts[Outcome.VISIT]:
        raise NotPossible(_("Somebody still waits for a visit or for help: say first that they are fine."))
    waiting = counts[Outcome.WAITING] + counts[Outcome.AGAIN]
    if waiting > left:
        raise NotPossible(
            _("%(number)d people are still to ring: go on, or say that you end it all the same.") % {"number": waiting}
        )
    locked.counts, locked.ended_at = counts, clock.now()
    locked.save(update_fields=["counts", "ended_at"])
    Contact.objects.filter(pk__in=locked.callees.values("contact")).delete()
    return locked


def count_outcomes(campaign: Campaign) -> dict[str, int]:
    counted = campaign.callees.aggregate(**{each: Count("pk", filter=Q(outcome=each)) for each in Outcome.values})
    return {name: int(number) for name, number in counted.items()}
