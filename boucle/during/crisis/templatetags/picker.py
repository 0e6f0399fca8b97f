"""Template tags that offer cases on the pages of subjects that cannot import `people`. Each logs what it shows."""

from collections.abc import Sequence
from typing import Any

from django import template
from django.db.models import Q

from boucle.during.cases.models import StatusUpdate
from boucle.during.crisis.models import Shelter, Stay
from boucle.during.crisis.people import picker
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.shelters.queries import select_expected, select_offered
from boucle.foundation.accounts.models import User

MAX_QUESTIONS = 2  # more would push the check-in form off a phone's screen

IS_ENTERED = Q(case__key__startswith="staff:") | Q(case__key__startswith="message:")

register = template.Library()


@register.simple_tag(takes_context=True)
def list_questions(
    context: template.Context, shelter: Shelter, stays: Sequence[Stay], user: User | None
) -> list[tuple[Stay, picker.Offer]]:
    """Return the first stays whose case asks about a lookalike that this reader may be offered, each with it."""
    asked = {stay: stay.case.similar_to_id for stay in stays if stay.case}
    if not asked or getattr(context["request"], "is_read_only", False):
        return []
    situation = shelter.room.situation
    is_by_link = user is None
    offered = select_expected(shelter) if is_by_link else select_offered(situation, is_by_link=False)
    cases = offered.in_bulk(list(asked.values()))
    shown = [(stay, cases[pk]) for stay, pk in asked.items() if pk in cases][:MAX_QUESTIONS]
    team = shelter.name if is_by_link else ""
    access.log_access(situation=situation, cases=[case for _stay, case in shown], user=user, team=team)
    return [(stay, picker.describe(case, is_by_link=is_by_link)) for stay, case in shown]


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
    offers = [picker.describe(case, is_by_link=False) for case in cases]
    return {"row": row, "offers": offers, "room": context["room"], "csrf_token": context["csrf_token"]}
