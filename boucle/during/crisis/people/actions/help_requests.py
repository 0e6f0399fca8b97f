"""List the people of a request for help, if it is urgent, or they are under an order to leave or listed already."""

from dataclasses import replace
from typing import Any

from django.db import transaction
from django.db.models import Exists, F, OuterRef, Q, QuerySet

from boucle.during.cases import engine, queries
from boucle.during.cases.actions import links, reports
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseOrigin, CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.instructions import engine as instructions_engine
from boucle.during.crisis.instructions import queries as instructions_queries
from boucle.during.crisis.people.actions import new_cases, room
from boucle.during.mutual_aid import actions as mutual_aid_actions
from boucle.during.mutual_aid.enums import LIFT_THEME
from boucle.during.mutual_aid.matching.identity import find_author_contact
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.core.actions import bulk_update
from boucle.foundation.lifecycle.enums import Origin
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.models import Situation

# For one run. They bound the CPU taken from the web processes, and how long forms wait for the lock.
MAX_ONE_BY_ONE = 20
MAX_TOGETHER = 100


def add_request(*, need: Need, **kwargs: Any) -> None:
    """List the person of a request, or follow its new address and its new alarm."""
    for found in _select_requests().filter(pk=need.pk):
        if row := _save_row(found):
            _record_alarm(found, row)


def catch_up() -> int:
    """List the requests that wait, emergencies first, and return how many."""
    requests = _select_requests()
    unlisted = requests.filter(case=None, is_compared=False).order_by(F("urgent_since").asc(nulls_last=True), "pk")
    waiting = dict(unlisted.values_list("pk", "contribution__situation")[:MAX_TOGETHER])
    others = []
    for situation in Situation.objects.filter(pk__in=set(waiting.values())):
        others += _add_together(situation, unlisted.filter(pk__in=waiting))
    is_new_danger = queries.match_without_alarm(Q(at__gte=OuterRef("danger_declared_at")))
    is_new_danger &= Q(danger_declared_at__gte=F("urgent_since"))
    alarms = list(requests.filter(is_new_danger | Q(urgent_since__isnull=False, case=None))[:MAX_ONE_BY_ONE])
    for need in list(dict.fromkeys([*alarms, *others]))[:MAX_ONE_BY_ONE]:
        _add_alone(need)
    return len({*waiting, *(need.pk for need in alarms)})


def _select_requests() -> QuerySet[Need]:
    during = select_open_needs().filter(contribution__situation__isnull=False, contribution__situation__closed_at=None)
    has_author = Exists(Contact.objects.authors().filter(contribution=OuterRef("pk")))
    is_trusted = Q(needs_review=False) | Q(contribution__theme__slug=LIFT_THEME) | Q(urgent_since__isnull=False)
    return during.filter(has_author, is_trusted, declaration=None).select_related("contribution__theme")


@transaction.atomic
def _add_alone(need: Need) -> None:
    assert need.contribution.situation is not None
    room.lock_list(situation=need.contribution.situation)
    add_request(need=need)


@transaction.atomic
def _add_together(situation: Situation, needs: QuerySet[Need]) -> list[Need]:
    """List the requests that only need a row. Return the others, which may join a case or become urgent."""
    room.lock_list(situation=situation)
    known_numbers = queries.list_known_numbers(situation)
    rows: dict[Need, Case] = {}
    others = []
    errands = []
    orders = instructions_queries.load_orders(situation)
    for need in needs.filter(contribution__situation=situation).prefetch_related("contribution__territory"):
        row = _build_row(need, situation)
        if need.is_lift or known_numbers.intersection(row.phones.splitlines()):
            others.append(need)
        elif _must_be_followed(need, row, orders):
            rows[need] = row
        else:
            errands.append(need.pk)
        known_numbers.update(row.phones.splitlines())
    _add_rows(situation, rows)
    Need.objects.filter(pk__in=errands).update(is_compared=True)
    return others


def _must_be_followed(need: Need, row: Case, orders: instructions_engine.Orders) -> bool:
    may_be_inside = instructions_engine.decide(row.location, orders).may_have_to_leave
    return need.is_urgent or (may_be_inside and (bool(row.address) or need.is_lift))


def _add_rows(situation: Situation, rows: dict[Need, Case]) -> list[Case]:
    stored = new_cases.add_rows(situation=situation, rows=list(rows.values()))
    for need, row in zip(rows, stored, strict=True):
        need.case = row
    bulk_update(list(rows), ["case"])
    return stored


def _build_row(need: Need, situation: Situation) -> Case:
    request = need.contribution
    author = find_author_contact(request) or Contact()
    draft = new_cases.UNNAMED.with_address(author.location)
    may_be_witness = need.is_own is None and need.is_urgent and request.origin != Origin.STAFF
    if not may_be_witness:
        phone = "" if need.is_own is False else author.phone
        draft = replace(draft, name=author.name, phone=phone, size=need.size)
    return new_cases.build_row(situation, draft, CaseOrigin.REQUEST, request.uid, request.territory)


def _save_row(need: Need) -> Case | None:
    situation = need.contribution.situation
    assert situation is not None
    described = _build_row(need, situation)
    if need.case is not None:
        if need.case.origin == CaseOrigin.REQUEST and need.case.location != described.location:
            new_cases.change_address(row=need.case, address=described.location)
        return need.case
    described.situation = situation
    sure = queries.find_sure_match(described)
    if not (sure or _must_be_followed(need, described, instructions_queries.load_orders(situation))):
        Need.objects.filter(pk=need.pk).update(is_compared=True)
        return None
    [row] = _add_rows(situation, {need: described})
    if sure:
        links.link(case=sure, other=row)
        row.refresh_from_db()
    return row


def _record_alarm(need: Need, row: Case) -> None:
    """Record the emergency that a request's author declared. What the detector fears stays on the request."""
    if need.is_danger_declared:
        if not row.updates.filter(queries.IN_EMERGENCY, at__gte=need.danger_declared_at).exists():
            report = Report(source=StatusSource.REQUEST, status=CaseStatus.HELP, at=need.danger_declared_at)
            reports.record(case=row, report=report)
    elif _needs_transport(need, row):
        mutual_aid_actions.flag_need_as_urgent(need=need, text=need.contribution.text)
        report = Report(source=StatusSource.REQUEST, status=CaseStatus.TRANSPORT, at=need.urgent_since)
        reports.record(case=row, report=report)


def _needs_transport(need: Need, row: Case) -> bool:
    """Return whether a request is for a lift out of an evacuated zone, and nobody has judged it yet."""
    if not need.is_lift or need.urgency_lowered_at or row.updates.filter(source=StatusSource.REQUEST).exists():
        return False
    case = Case.objects.get(pk=row.root_id)
    may_be_inside = case.is_evacuating or (not case.address and bool(instructions_queries.load_orders(case.situation)))
    return may_be_inside and case.status not in engine.OUT
