"""Flag emergencies, let staff claim them, and lock and update needs.

A *need* is a request for help. A *callee* is a vulnerable person to phone in a campaign of welfare calls. A *circle* is
a private group of neighbours. Automatic checks may raise urgency, but only a person can lower it.
"""

from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.during.cases.actions import reports
from boucle.during.cases.enums import StatusSource
from boucle.during.cases.models import Case
from boucle.during.mutual_aid import events
from boucle.during.mutual_aid.enums import OPEN_STAGES, Outcome, Stage
from boucle.during.mutual_aid.matching import identity
from boucle.during.mutual_aid.models import Callee, Campaign, CircleNote, Need, Notification
from boucle.during.mutual_aid.queries import screening
from boucle.during.mutual_aid.queries.callees import select_other_open_calls
from boucle.during.mutual_aid.queries.needs import SNOOZE, URGENT_SNOOZE
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory


@transaction.atomic
def flag_danger_by_key(key: str) -> None:
    """Flag a text as an emergency, unless staff have dealt with it meanwhile.

    `key` identifies the text, such as "need:12". It comes from `screening.list_recent_texts`.
    """
    kind, pk = key.split(":")
    if kind == "need" and (need := screening.select_unflagged_needs().filter(pk=int(pk)).first()):
        flag_need_as_urgent(need=need, text=need.contribution.text)
    elif kind == "note" and (note := screening.select_unflagged_notes().filter(pk=int(pk)).first()):
        flag_need_as_urgent(need=note.match.need, text=prefix_with_author_role(note.text, is_helper=note.is_of_helper))
    elif kind == "circle" and (posted := screening.select_unflagged_circle_notes().filter(pk=int(pk)).first()):
        flag_circle_note(note=posted)
    elif kind == "call" and (attempt := screening.select_unflagged_attempts().filter(pk=int(pk)).first()):
        flag_callee_as_urgent(callee=attempt.callee, is_declared=False)


@transaction.atomic
def flag_need_as_urgent(*, need: Need, text: str, is_declared: bool = False) -> None:
    """Mark a need as urgent and append `text` to its `danger_text`. A closed need is reopened."""
    locked = lock_need(need)
    row = locked.contribution
    was_urgent = locked.is_urgent
    if locked.stage not in OPEN_STAGES:
        save_need_fields(need, stage=Stage.WAITING, ended_at=None, outcome="", service="")
    previous_text = locked.danger_text
    save_need_fields(
        need,
        attention_at=clock.now(),
        danger_text=previous_text if text in previous_text else f"{previous_text}\n\n{text}".strip(),
        urgent_since=locked.urgent_since if was_urgent else clock.now(),
        danger_declared_at=clock.now() if is_declared else locked.danger_declared_at,
    )
    if not was_urgent:
        summary = _("Emergency in request for help %(reference)s.") % {"reference": row.reference}
        _emit_danger_reported(row.territory, row.situation, summary)


@transaction.atomic
def flag_circle_note(*, note: CircleNote) -> None:
    """Create an urgent need from an alarming note in a circle, because staff cannot read circles.

    The note's whole thread is copied, since the address or phone number is often in another note.
    """
    if not screening.select_unflagged_circle_notes().filter(pk=note.pk).update(is_urgent=True):
        return
    note.is_urgent = True
    first = CircleNote.objects.select_for_update().get(pk=note.answers_id or note.pk)
    if first.need is None:
        first.need = _create_circle_need(note)
        first.save(update_fields=["need"])
    previous_text = lock_need(first.need).danger_text
    others = [
        _format_note_with_author(each)
        for each in (first, *first.replies.all())
        if each != note and _format_note_with_author(each) not in previous_text
    ]
    flag_need_as_urgent(need=first.need, text="\n\n".join([*others, _format_note_with_author(note)]))


@transaction.atomic
def forward_circle_reply(*, note: CircleNote) -> None:
    """Copy a reply posted in a circle to the thread's urgent need, and notify staff again.

    Do nothing if no open need was created from that thread.
    """
    need = Need.objects.filter(circle_notes__replies=note, stage__in=OPEN_STAGES).first()
    if need is not None:
        save_need_fields(
            need,
            attention_at=clock.now(),
            danger_text=f"{lock_need(need).danger_text}\n{_format_note_with_author(note)}",
        )


def _create_circle_need(note: CircleNote) -> Need:
    territory = note.circle.territory
    names = {"nickname": note.member.nickname, "circle": note.circle.name}
    source = _("Written by %(nickname)s in the neighbours’ circle “%(circle)s”.") % names
    title = _("Message from a neighbours’ circle")
    content = {"title": title, "text": f"{note.text}\n\n{source}", "lat": territory.lat, "lon": territory.lon}
    submission = lifecycle_actions.propose(
        kind="need",
        territory=territory,
        content=content,
        by=rules.SYSTEM,
        situation=situations_queries.get_current_situation(territory),
    )
    return submission.contribution.need


def prefix_with_author_role(text: str, *, is_helper: bool) -> str:
    """Prefix a message with its author's role: volunteer or requester.

    Blank lines are removed, because the board shows only the last paragraph of a need's `danger_text`.
    """
    author = _("Message from the volunteer") if is_helper else _("Message from the requester")
    return "\n".join(filter(None, f"{author} — {text}".splitlines()))


def _format_note_with_author(note: CircleNote) -> str:
    return f"{note.text} ({note.member.nickname})"


@transaction.atomic
def flag_callee_as_urgent(*, callee: Callee, is_declared: bool) -> None:
    """Ring staff about a callee, and reopen their campaign if it had ended. A case gets a note to read instead.

    Only an emergency that a person declared changes the callee's outcome.
    """
    if callee.case:
        callee.attempts.update(is_reviewed=True)
        report = reports.Report(source=StatusSource.CALL, details=callee.heard, is_flagged=True)
        reports.record(case=callee.case, report=report)
        return
    campaign = callee.campaign
    Campaign.objects.filter(pk=campaign.pk).update(ended_at=None, counts={}, handed_to="")
    stored = Callee.objects.get(pk=callee.pk)
    callee.attention_at = clock.now()
    if is_declared:
        is_new = stored.outcome != Outcome.EMERGENCY
        summary = _("Emergency found during welfare calls (call sheet no. %(number)d).")
        callee.outcome = Outcome.EMERGENCY
    else:
        is_new = not stored.has_alarm
        summary = _("Possible danger during welfare calls (call sheet no. %(number)d).")
        callee.urgent_after = 0
    callee.save(update_fields=["outcome" if is_declared else "urgent_after", "attention_at"])
    if is_new:
        _emit_danger_reported(campaign.territory, campaign.situation, summary % {"number": callee.pk})


def claim_need(*, need: Need, user: User) -> None:
    """Make the user the need's owner, and record that staff have read its latest information."""
    save_need_fields(need, owner=user, acknowledged_at=clock.now(), attention_at=None, needs_review=False)


def lower_urgency(*, need: Need, user: User) -> None:
    save_need_fields(need, urgent_since=None, urgency_lowered_at=clock.now(), urgency_lowered_by=user)
    reset_unanswered(need)


def reset_unanswered(need: Need) -> None:
    """Reset the count of unanswered calls once someone has reached or checked on the requester."""
    if need.notifications.filter(is_for_helper=False, unanswered__gt=0).exists():
        select_requester_calls(need).update(unanswered=0)


def select_requester_calls(need: Need) -> QuerySet[Notification]:
    """Return the notifications that staff must still deliver to the requester by phone, across all their needs."""
    needs = identity.list_ids_by_same_author(need.contribution)
    return Notification.objects.filter(need__in=needs, is_for_helper=False, called_at=None)


def claim_callee(*, callee: Callee, user: User) -> None:
    """Make the user responsible for the callee, and snooze the reminders to staff.

    Also claim the same person's entries in other campaigns, if those entries have the same outcome and urgency.
    """
    snooze = URGENT_SNOOZE if callee.is_urgent else SNOOZE
    same_status_ids = [
        each.pk
        for each in select_other_open_calls(callee)
        if (each.outcome, each.is_urgent) == (callee.outcome, callee.is_urgent)
    ]
    until = clock.now() + snooze
    Callee.objects.filter(pk__in=[callee.pk, *same_status_ids]).update(owner=user, attention_at=until)
    if callee.case:
        Case.objects.filter(pk__in=(callee.case.pk, callee.case.root_id)).update(taken_by=user, taken_until=until)


def lock_need(need: Need) -> Need:
    return Need.objects.select_for_update(of=("self",)).select_related("contribution__territory").get(pk=need.pk)


def save_need_fields(need: Need, **fields: Any) -> None:
    """Set and save only these fields, so that a stale instance cannot overwrite the need's other fields."""
    for name, value in fields.items():
        setattr(need, name, value)
    need.save(update_fields=list(fields))


def _emit_danger_reported(territory: Territory, situation: Situation | None, summary: str) -> None:
    if situation is None or situation.is_closed:
        situation = situations_queries.get_current_situation(territory)
    events.danger_reported.send(sender=None, territory=territory, situation=situation, summary=summary)
