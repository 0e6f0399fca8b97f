"""A campaign calls people of the register. Whoever is not known to be safe stays on its page, by name."""

from collections.abc import Iterable
from datetime import timedelta

from django.db import transaction
from django.db.models import Count, Q
from django.utils.translation import gettext as _

from boucle.during.exchange import events, queries
from boucle.during.exchange.actions import flag_callee
from boucle.during.exchange.enums import SAFE, TO_RING, Outcome
from boucle.during.exchange.models import CallAttempt, Callee, Campaign, RegisteredPerson
from boucle.during.exchange.models.calls import MAX_UNANSWERED
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.situations import queries as situations
from boucle.foundation.territories.models import Territory

ON_THE_TELEPHONE = timedelta(minutes=20)
AGAIN_AFTER = timedelta(hours=1)
VISIT_WITHIN = timedelta(hours=2)  # somebody without a phone
MAX_NOTE = 2000


@transaction.atomic
def begin_campaign(
    *, territory: Territory, user: User, name: str, script: str, people: Iterable[RegisteredPerson]
) -> Campaign:
    """A running campaign of the same name is completed instead, so a form sent twice calls nobody twice."""
    name, people = texts.clean_line(name)[:120], list(people)
    if not people:
        raise NotPossible(_("The register is empty: choose a file, or add people to the register first."))
    campaign = Campaign.objects.filter(
        territory=territory, name=name, ended_at=None
    ).first() or Campaign.objects.create(
        territory=territory,
        situation=situations.current(territory),
        name=name,
        script=texts.clean(script),
        created_by=user,
        created_at=clock.now(),
    )
    add_people(campaign=campaign, people=people)
    return campaign


@transaction.atomic
def add_people(*, campaign: Campaign, people: Iterable[RegisteredPerson]) -> None:
    if Campaign.objects.select_for_update().get(pk=campaign.pk).ended_at is not None:
        raise NotPossible(_("This campaign has ended: start a new one."))
    now, present = clock.now(), set(campaign.callees.values_list("contact", flat=True))
    Callee.objects.bulk_create(
        Callee(
            campaign=campaign,
            contact_id=person.contact_id,
            phones=person.phones,
            known=person.remarks,
            due_at=now,
            outcome=Outcome.WAITING if person.phones else Outcome.VISIT,
            attention_at=None if person.phones else now + VISIT_WITHIN,
        )
        for person in people
        if person.contact_id not in present
    )


@transaction.atomic
def take_next(*, campaign: Campaign, user: User) -> Callee | None:
    """The person that this caller already has, else whoever has waited longest; None when nobody is due."""
    now = clock.now()
    Campaign.objects.select_for_update().get(pk=campaign.pk)  # two callers never take the same person
    waiting = campaign.callees.filter(outcome__in=TO_RING, campaign__ended_at=None)
    callee = waiting.filter(taken_by=user, taken_until__gt=now).first()
    if callee is None:
        callee = waiting.filter(Q(taken_until=None) | Q(taken_until__lte=now), due_at__lte=now).first()
    if callee is not None:
        callee.taken_by, callee.taken_until = user, now + ON_THE_TELEPHONE
        callee.save(update_fields=["taken_by", "taken_until"])
    return callee


@transaction.atomic
def note_call(
    *,
    callee: Callee,
    outcome: Outcome,
    heard: str = "",
    hours: int = 0,
    user: User | None = None,
    has_answered: bool = False,
    knows_emergency: bool = False,
) -> Callee:
    """Record a call or a visit. `hours`: until the next call. `has_answered`: they asked to be called again.

    An emergency ends only with a safe outcome from somebody whose page showed it (`knows_emergency`)."""
    campaign = Campaign.objects.select_for_update().get(pk=callee.campaign_id)
    locked, now = Callee.objects.get(pk=callee.pk), clock.now()
    locked.campaign, note = campaign, texts.clean(heard)[:MAX_NOTE]
    is_unanswered = outcome == Outcome.AGAIN and not has_answered
    was_emergency = locked.outcome == Outcome.EMERGENCY
    ends_emergency = was_emergency and knows_emergency and outcome in SAFE
    CallAttempt.objects.create(
        callee=locked, user=user, outcome=outcome, is_unanswered=is_unanswered, note=note, at=now
    )
    if ends_emergency:
        locked.attempts.update(is_reviewed=True)
    elif outcome == Outcome.EMERGENCY or (note and detector.may_be_in_danger(note)):
        flag_callee(callee=locked)
    if locked.outcome != Outcome.EMERGENCY or ends_emergency:
        _apply_outcome(locked, outcome, is_unanswered=is_unanswered)
    locked.heard, locked.calls = note[:500] or locked.heard, locked.calls + 1
    locked.due_at = now + (timedelta(hours=hours) or AGAIN_AFTER)
    locked.taken_by = locked.taken_until = None
    locked.save()
    if locked.outcome == Outcome.FINE:
        RegisteredPerson.objects.filter(contact=locked.contact_id).update(confirmed_on=clock.today())
    elif not locked.is_safe:  # a page that was open when the campaign ended
        Campaign.objects.filter(pk=campaign.pk).update(ended_at=None, counts={}, handed_to="")
    return locked


def _apply_outcome(callee: Callee, outcome: Outcome, *, is_unanswered: bool) -> None:
    if is_unanswered:
        callee.unanswered += 1
    elif outcome != Outcome.VISIT:  # asking for a visit brings no news of the person
        callee.unanswered = 0
    if not (is_unanswered and callee.outcome == Outcome.VISIT):
        callee.outcome = outcome
    if outcome == Outcome.VISIT or (is_unanswered and callee.unanswered == MAX_UNANSWERED):
        callee.attention_at = clock.now()
    elif not is_unanswered:
        callee.attention_at = None
    if is_unanswered and callee.unanswered == MAX_UNANSWERED:
        summary = _("Welfare calls: person no. %(number)d has not answered %(calls)d calls. A visit is needed.")
        territory = callee.campaign.territory
        events.danger_reported.send(
            sender=None,
            territory=territory,
            situation=situations.current(territory),
            summary=summary % {"number": callee.pk, "calls": MAX_UNANSWERED},
        )


@transaction.atomic
def end_campaign(*, campaign: Campaign, handed_to: str = "") -> Campaign:
    """Raises NotPossible during an emergency or before a visit, and if nobody takes over those not yet reached."""
    locked = Campaign.objects.select_for_update().get(pk=campaign.pk)
    if locked.ended_at is not None:
        return locked
    if locked.callees.filter(queries.URGENT_CALLEE | Q(outcome=Outcome.VISIT)).exists():
        raise NotPossible(_("Somebody still waits for a visit or for help: say first that they are fine."))
    counts, locked.handed_to = count_outcomes(locked), texts.clean_line(handed_to)[:120]
    if counts[Outcome.WAITING] + counts[Outcome.AGAIN] and not locked.handed_to:
        raise NotPossible(_("Some people have not been reached: continue the calls, or say who takes over."))
    locked.counts, locked.ended_at = counts, clock.now()
    locked.save(update_fields=["counts", "ended_at", "handed_to"])
    return locked


def count_outcomes(campaign: Campaign) -> dict[str, int]:
    counted = campaign.callees.aggregate(**{each: Count("pk", filter=Q(outcome=each)) for each in Outcome.values})
    return {name: int(number) for name, number in counted.items()}
