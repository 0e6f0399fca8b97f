"""Show whom a signal, a request or a task is about, and the numbers to call them back. Ask how they are."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django import template
from django.utils.translation import gettext as _

from boucle.during.cases import queries
from boucle.during.cases.enums import MENTIONS, CaseKind
from boucle.during.cases.forms import OutcomeForm
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import Message, Room, Signal
from boucle.during.crisis.people import senders
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.people.actions.callbacks import load_and_log_callbacks, load_and_log_requesters
from boucle.during.crisis.people.display import Row
from boucle.during.crisis.people.open_items import build_person
from boucle.during.crisis.people.timeline import list_needs
from boucle.during.crisis.signals import queries as signals_queries
from boucle.during.crisis.signals.queue import MessageRow
from boucle.during.mutual_aid.models import Need
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core.open_items import Person
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks.models import Task

register = template.Library()
MAX_PEOPLE = 20


@dataclass(frozen=True)
class Concerned:
    row: Row
    room_id: int
    candidates: list[Row]  # who they may be
    may_disown: bool

    @property
    def summary(self) -> Person:
        """Their name, how many they are and their number, as in the list to handle."""
        return build_person(self.row.case)


@register.simple_tag(takes_context=True)
def list_people(context: template.Context, item: Signal | Need) -> list[Concerned]:
    """Return the item's cases, for a member who may read the list of people. The reading is logged."""
    user = context["request"].user
    rows = list(signals_queries.select_rows(item) if isinstance(item, Signal) else Case.objects.filter(needs=item))
    if not rows:
        return []
    situation = item.room.situation if isinstance(item, Signal) else rows[0].situation
    if not accounts_rules.can(user, Right.OPERATE, territory_id=situation.territory_id, theme_id=None):
        return []
    roots = Case.objects.filter(pk__in=[row.root_id for row in rows])
    own = {row.root_id for row in rows if row.origin in MENTIONS}
    people = [
        Concerned(
            row=Row(case),
            room_id=situation.pk,
            candidates=list(map(Row, _list_candidates(case, situation))),
            may_disown=case.pk in own and bool(case.name or case.phones),
        )
        for case in queries.with_current(roots, situation)[:MAX_PEOPLE]
    ]
    shown = [row.case for person in people for row in (person.row, *person.candidates)]
    access.log_access(situation=situation, cases=shown, user=user)
    return people


@register.simple_tag(takes_context=True)
def list_senders(context: template.Context, signal: Signal, rows: Sequence[MessageRow]) -> list[tuple[Message, Case]]:
    """Return the known households behind the SMS whose subject nobody has named. The reading is logged."""
    user = context["request"].user
    situation = signal.room.situation
    waiting = [row.message for row in rows if row.message.origin == Origin.SMS and row.message.case_id is None]
    if not waiting or not accounts_rules.can(user, Right.OPERATE, territory_id=situation.territory_id, theme_id=None):
        return []
    latest = {each.author: each for each in sorted(waiting, key=lambda each: each.pk)}
    found = [(message, case) for message in latest.values() for case in senders.list_senders(message)]
    access.log_access(situation=situation, cases=[case for _message, case in found if case.pk], user=user)
    contacts = [message.contact for message, _case in found if message.contact]
    lifecycle_actions.log_contact_access(contacts=contacts, reader=user)
    return found


@register.simple_tag(takes_context=True)
def list_callbacks(context: template.Context, room: Room, case: Case) -> list[str]:
    return load_and_log_callbacks(room=room, case=case, user=context["request"].user)


@register.simple_tag(takes_context=True)
def list_requesters(context: template.Context, case: Case) -> list[Contact]:
    return load_and_log_requesters(case=case, user=context["request"].user)


def _list_candidates(case: Case, situation: Situation) -> list[Case]:
    if case.similar_to_id is None:
        return []
    ids = [case.similar_to_id, *(each.pk for each in queries.list_with_phone(situation, case.phones.splitlines()))]
    others = queries.select_known(situation).filter(pk__in=ids).exclude(pk__in=[case.pk, *(case.distinct_ids or ())])
    return list(others[:MAX_PEOPLE])


@register.inclusion_tag("crisis/people/outcomes.html", takes_context=True)
def outcome_fields(context: template.Context, people: list[Concerned], may_dismiss: bool = False) -> dict[str, Any]:
    """Ask how each person is. The answers of a refused form are shown again."""
    questions: list[tuple[str, list[str], OutcomeForm]] = []
    for row in (person.row for person in people):
        form = OutcomeForm(case=row.case, may_dismiss=may_dismiss)
        form.keep_answers(context["request"].POST)
        questions.append((f"{row.title} · {row.status}", [], form))
    return {"questions": questions}


@register.inclusion_tag("crisis/people/outcomes.html")
def task_outcomes(task: Task, user: User | None = None) -> dict[str, Any]:
    """Ask whoever finishes a task how its people are. They read whom they are sent to and why, which is logged."""
    if task.situation is None or not (cases := list(signals_queries.select_task_cases(task)[:MAX_PEOPLE])):
        return {"questions": []}
    access.log_access(situation=task.situation, cases=cases, user=user, team="" if user else task.role)
    listed = queries.with_current(Case.objects.filter(pk__in=[case.pk for case in cases]), task.situation)
    prefix = f"task{task.pk}"
    return {
        "questions": [
            (f"{row.title} · {row.status}", list_needs(row), OutcomeForm(case=row.case, prefix=prefix))
            for row in map(Row, listed)
        ]
    }


@register.simple_tag
def ask_lookalike_question(case: Case, other: Row) -> str:
    """A household is never the same as a site, but it may be some of the site's people."""
    if (case.kind == CaseKind.SITE) == (other.case.kind == CaseKind.SITE):
        return _("The same people as %(name)s?") % {"name": other.heading}
    if case.kind == CaseKind.SITE:
        return _("Among this site’s people: %(name)s?") % {"name": other.heading}
    return _("Are they among the people of %(name)s?") % {"name": other.heading}


@register.simple_tag
def warn_of_link(case: Case, other: Case) -> str:
    """Return a warning if linking two entries would show the group more than the commune grants it."""
    if queries.would_disclose(case, other) or queries.would_disclose(other, case):
        return _("If you link them, the group will read their history, health notes included.")
    return ""


@register.simple_tag
def label_lookalike_answers(case: Case, other: Case) -> dict[str, str]:
    """Label "the same" and "not the same". If the sizes differ, each says how many people it leaves."""
    if (case.kind == CaseKind.SITE) != (other.kind == CaseKind.SITE):
        return {"same": _("Yes, count them in the site"), "different": _("No, count them apart")}
    labels = {"same": _("The same"), "different": _("Not the same")}
    sizes = (case.headcount, other.headcount)
    if case.headcount == other.headcount or CaseKind.SITE in (case.kind, other.kind):
        return labels
    totals = {"same": max(sizes), "different": sum(sizes)}
    return {key: _("%(answer)s (%(total)s in all)") % {"answer": labels[key], "total": totals[key]} for key in labels}
