"""Queries and labels for the public pages of notices, and their shareable text."""

import itertools
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import BooleanField, ExpressionWrapper, Q, QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.commons.maps.queries import static_map
from boucle.during.crisis.enums import Topic
from boucle.during.crisis.models import Notice
from boucle.foundation.core import clock, formatting
from boucle.foundation.lifecycle.enums import Reason, State, Verb
from boucle.foundation.lifecycle.models import Transition
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

RECENT_CHANGE_PERIOD = timedelta(days=1)  # how long ended and retracted notices stay listed
MAX_CHANGES = 20


def _format_pin_label(number: int, title: str) -> str:
    return _("Number %(number)s: %(title)s") % {"number": number, "title": title}


def _format_cluster_label(count: int) -> str:
    return ngettext("%(count)s notice: zoom in", "%(count)s notices: zoom in", count) % {"count": count}


MAP_LABELS = static_map.MapLabels(_format_pin_label, _format_cluster_label)


def list_latest(territory: Territory, limit: int) -> list[Notice]:
    return list(_select_public(territory)[:limit])


def select_confirmed(territory: Territory) -> QuerySet[Notice]:
    return _select_public(territory).filter(is_denial=False).exclude(until__lte=clock.now())


def list_confirmed(territory: Territory, limit: int) -> list[Notice]:
    """Return the notices in force. Closed roads and zones come first, so that later news does not hide them."""
    is_closure = ExpressionWrapper(Q(topic=Topic.ROAD) | Q(zone__isnull=False), BooleanField())
    notices = select_confirmed(territory)
    return list(notices.order_by(is_closure.desc(), "-contribution__verified_at", "-pk")[:limit])


def _select_public(territory: Territory) -> QuerySet[Notice]:
    here = Notice.objects.published().filter(
        territories_queries.match_overlapping(territory.pk, "contribution__territory"),
        contribution__kind="notice",
        contribution__nature__in=PUBLIC_NATURES,
    )
    return here.select_related("contribution__territory", "zone").order_by("-contribution__verified_at", "-pk")


@dataclass(frozen=True)
class Change:
    """A published notice that has since been archived."""

    title: str
    reference: str
    at: datetime
    is_wrong: bool  # retracted, or a denial that is now in doubt
    is_over: bool  # if this and `is_wrong` are both False, the notice may still be true
    denied: str  # the rumour, if the notice is a denial


def select_in_force() -> QuerySet[Notice]:
    """Return the published notices that apply until staff end them, such as a closed road. Denials are excluded."""
    notices = Notice.objects.published().filter(Q(signal__isnull=False) | Q(zone__isnull=False), is_denial=False)
    return notices.select_related("contribution__situation__territory").order_by("pk")


def is_over(notice: Notice) -> bool:
    """Return whether the notice's `until` time has passed. A notice can be archived without being over."""
    return notice.until is not None and notice.until <= clock.now()


def list_changes(territory: Territory, situation: Situation | None) -> list[Change]:
    """Return the territory's notices that were archived in the last day, latest first.

    If `situation` is given, only its notices are returned. Otherwise the notices of exercises are left out.
    """
    archivals = Transition.objects.filter(
        territories_queries.match_within([territory.pk], "contribution__territory"),
        verb=Verb.ARCHIVE,
        at__gte=clock.now() - RECENT_CHANGE_PERIOD,
        contribution__kind="notice",
        contribution__state=State.ARCHIVED,
        contribution__published_at__isnull=False,
        contribution__erased_at=None,
    )
    if situation is None:
        archivals = archivals.filter(contribution__nature__in=PUBLIC_NATURES)
    else:
        archivals = archivals.filter(contribution__situation=situation)
    last = {
        each.contribution_id: each
        for each in archivals.select_related("contribution__notice__signal").order_by("at")[:200]
    }
    changes = [
        Change(
            each.contribution.title,
            each.contribution.reference,
            each.at,
            is_wrong=each.reason == Reason.UNVERIFIABLE or each.contribution.notice.is_disputed,
            is_over=is_over(each.contribution.notice),
            denied=each.contribution.notice.said,
        )
        for each in last.values()
    ]
    return sorted(changes, key=lambda change: change.at, reverse=True)[:MAX_CHANGES]


@dataclass(frozen=True)
class Correction:
    """An earlier version of a notice, replaced at time `at`."""

    at: datetime
    title: str
    rumour: str  # empty unless the notice is a denial


def list_corrections(notice: Notice) -> list[Correction]:
    versions = list(notice.contribution.revisions.order_by("number").values_list("created_at", "content"))
    found = [
        Correction(at, before["title"], before.get("said", ""))
        for (_created_at, before), (at, after) in itertools.pairwise(versions)
        if (before["title"], before.get("said")) != (after["title"], after.get("said"))
    ]
    return found[::-1]


def find_replacement(notice: Notice) -> Notice | None:
    if notice.signal_id is None:
        return None
    later = Notice.objects.published().filter(signal=notice.signal_id).exclude(pk=notice.pk)
    return later.select_related("contribution").order_by("-pk").first()


def build_share_text(notice: Notice, url: str, *, is_exercise: bool) -> str:
    """Return a self-contained text of the notice to paste into a chat.

    An exercise is marked at the start and the end.
    """
    row = notice.contribution
    assert row.verified_at is not None, "a public notice was checked"
    lines = [
        _("FALSE: “%(rumour)s”") % {"rumour": notice.said} if notice.is_denial else "",
        _("TRUE: %(title)s") % {"title": row.title},
        _("Checked on %(day)s, %(place)s.")
        % {"place": row.territory.name, "day": formatting.format_datetime(row.verified_at)},
        url,
    ]
    parts = [line for line in lines if line]
    banner = _("EXERCISE, EXERCISE, EXERCISE")
    return "\n".join([banner, *parts, banner] if is_exercise else parts)
