"""Template tags that offer cases on the pages of subjects that cannot import `people`. Each logs what it shows."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django import template
from django.db.models import Q
from django.forms import BoundField

from boucle.during.cases.enums import CaseKind, CaseOrigin, CaseStatus
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.cases.queries import match_group, match_listed
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import Message, Shelter, Stay
from boucle.during.crisis.people import picker
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.shelters.queries import select_expected, select_offered
from boucle.foundation.accounts.models import User

MAX_QUESTIONS = 2  # more would push the check-in form off a phone's screen

IS_ENTERED = Q(case__origin__in=(CaseOrigin.STAFF, CaseOrigin.MESSAGE))

PAGE_NAMES = ("room", "request", "csrf_token")

register = template.Library()


@dataclass(frozen=True)
class Question:
    """What the desk is asked about an arrival: who they are, whether their rescue is over, or both at once."""

    household: Stay
    offer: picker.Offer
    asks_identity: bool
    sought_at: str  # the date of the grave status that the answer may end, if any
    messages: list[Message]  # what was said of them, for a member


@register.simple_tag(takes_context=True)
def list_questions(
    context: template.Context, shelter: Shelter, stays: Sequence[Stay], user: User | None
) -> list[Question]:
    """Return the first questions about these stays whose case this reader may be offered."""
    asked = {stay: stay.case.merged_into_id or stay.case.similar_to_id for stay in stays if stay.case}
    if not asked or getattr(context["request"], "is_read_only", False):
        return []
    situation = shelter.room.situation
    is_by_link = user is None
    offered = select_expected(shelter) if is_by_link else select_offered(situation, is_by_link=False)
    cases = offered.in_bulk(list(asked.values()))
    shown = [(stay, cases[pk]) for stay, pk in asked.items() if pk in cases][:MAX_QUESTIONS]
    team = shelter.name if is_by_link else ""
    access.log_access(situation=situation, cases=[case for _stay, case in shown], user=user, team=team)
    return [_build_question(stay, case, is_by_link=is_by_link) for stay, case in shown]


def _build_question(stay: Stay, case: Case, *, is_by_link: bool) -> Question:
    asks_identity = stay.case is not None and stay.case.merged_into_id is None
    is_whole = case.kind != CaseKind.SITE and stay.size >= case.headcount and not stay.left_behind
    asks_rescue = not asks_identity or (case.status == CaseStatus.HELP and is_whole)
    said = Message.objects.filter(match_group(case, "case__"), signal__ended_at=None).exclude(origin=Origin.LOG)
    return Question(
        household=stay,
        offer=picker.describe(case, is_by_link=is_by_link),
        asks_identity=asks_identity,
        sought_at=case.status_at.isoformat() if asks_rescue and case.status_at else "",
        messages=list(said.defer("photo").order_by("pk")) if asks_rescue and not is_by_link else [],
    )


@register.inclusion_tag("crisis/people/call_question.html", takes_context=True)
def call_question(context: template.Context) -> dict[str, Any]:
    """Ask about the lookalike of the reader's last call, which a browser without scripts could not offer."""
    user = context["user"]
    situation = context["situation"]
    entered = StatusUpdate.objects.filter(IS_ENTERED, user=user, case__situation=situation).select_related("case")
    last = entered.order_by("-pk").first()
    row = last.case if last else None
    if row is None or row.similar_to_id is None:
        return {}
    cases = list(select_offered(situation, is_by_link=False).filter(pk=row.similar_to_id))
    access.log_access(situation=situation, cases=cases, user=user)
    offers = [(case, picker.describe(case, is_by_link=False)) for case in cases]
    return {"row": row, "offers": offers, "room": context["room"], "csrf_token": context["csrf_token"]}


@register.filter
def autofocus_unless(field: BoundField, question: str) -> BoundField:
    """Focus would scroll a question above the field off a phone's screen."""
    field.field.widget.attrs["autofocus"] = not question
    return field


@register.inclusion_tag("crisis/people/unread_notes.html", takes_context=True)
def note_question(context: template.Context) -> dict[str, Any]:
    """Ask the reader about the notes of their own calls that may describe a danger."""
    situation = context["situation"]
    own = StatusUpdate.objects.filter(match_listed(situation, "case__"), user=context["user"], is_unread=True)
    return {
        "notes": list(own.select_related("case")[:MAX_QUESTIONS]),
        "is_call": True,
        **{name: context[name] for name in PAGE_NAMES},
    }
