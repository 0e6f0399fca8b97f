"""What a crisis room does when a case changes: lock, refresh its pages, write its log."""

from collections.abc import Collection
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.during.cases import engine, queries
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseStatus
from boucle.during.cases.models import Case
from boucle.during.crisis import actions
from boucle.during.crisis.instructions import queries as instructions_queries
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Room
from boucle.foundation.core import fast_select
from boucle.foundation.live import actions as live_actions
from boucle.foundation.situations.models import Situation


def lock_list(*, situation: Situation, **kwargs: Any) -> None:
    actions.lock_room(actions.get_or_create_room(situation))


def refresh_pages(*, situation_ids: Collection[int], **kwargs: Any) -> None:
    def broadcast() -> None:  # not a `partial`, whose failure Django cannot log
        for pk in situation_ids:
            live_actions.broadcast(Room(pk=pk).channel, what="overview")

    transaction.on_commit(broadcast, robust=True)


def log_grave_change(*, case: Case, former_status: str, report: Report, **kwargs: Any) -> None:
    """Log that a case enters or leaves a grave status, in each crisis that lists it, by its number alone."""
    if case.status == former_status or not engine.GRAVITY.keys() & {case.status, former_status}:
        return
    text = _("List of people, no. %(number)d: %(status)s (%(source)s).")
    text %= {"number": case.pk, "status": CaseStatus(case.status).label, "source": report.source.label}
    for situation in queries.list_crises(holder=case.situation_id, case=case.pk):
        draft = entries.EntryDraft(text, sender=report.team or str(report.user or ""), is_follow_up=True)
        entries.create_entry(room=actions.get_or_create_room(situation), draft=draft)


def find_told_to_leave(cases: Collection[Case]) -> list[int]:
    """Return the ids of the cases that an alert without a zone may tell to leave."""
    found = []
    for situation in Situation.objects.filter(pk__in={case.situation_id for case in cases}):
        orders = instructions_queries.load_orders(situation, has_alerts=True)
        if any(each.zone is None for each in orders.all):
            own = (case for case in cases if case.situation_id == situation.pk)
            found += [case.pk for case in own if instructions_queries.decide_case(case, orders).may_have_to_leave]
    return found


def find_round_hours(situation_ids: Collection[int]) -> dict[int, int]:
    return dict(_list_round_hours(ids=list(situation_ids)))


@fast_select.cache_sql
def _list_round_hours(*, ids: list[int]) -> QuerySet[Room, tuple[int, int]]:
    return Room.objects.filter(pk__in=ids).values_list("pk", "round_hours")
