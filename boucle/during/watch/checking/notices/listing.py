"""What the public pages of notices read, and the text that people pass on."""

import itertools
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import QuerySet
from django.utils import formats, timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.commons.maps.queries import drawing
from boucle.during.watch.models import Notice
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import Reason, State, Verb
from boucle.foundation.lifecycle.models import Transition
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.models import Territory

SHOWN_AFTER = timedelta(days=1)  # what is over, or was taken back, is told for so long
MOST_CHANGED = 20


def say_pin(number: int, title: str) -> str:
    return _("Number %(number)s: %(title)s") % {"number": number, "title": title}


def say_group(count: int) -> str:
    return ngettext("%(count)s notice: zoom in", "%(count)s notices: zoom in", count) % {"count": count}


SAYINGS = drawing.Sayings(say_pin, say_group)


def list_latest(place: Territory, limit: int) -> list[Notice]:
    """Real ones, the latest first; one query."""
    here = Notice.objects.filter(
        territories.lies_in([place.pk], "contribution__territory"),
        contribution__kind="notice",  # along its index
        contribution__state=State.PUBLISHED,
        contribution__nature__in=PUBLIC_NATURES,
    )
    latest = here.select_related("contribution__territory").order_by("-contribution__verified_at", "-pk")
    return list(latest[:limit])


@dataclass(frozen=True)
class Change:
    """What was public, and is over or was wrong."""

    title: str
    reference: str
    at: datetime
    is_wrong: bool
    is_over: bool  # neither: it only left the lists, and may still be true


def select_in_force() -> QuerySet[Notice]:
    """Published notices of something that lasts until staff end it, such as a closed road; no denials."""
    notices = Notice.objects.filter(contribution__state=State.PUBLISHED, is_denial=False, signal__isnull=False)
    return notices.select_related("contribution__situation__territory").order_by("pk")


def is_over(notice: Notice) -> bool:
    """Only staff say that a road is open again, by giving the notice an end. Archiving it says nothing of the kind."""
    return notice.until is not None and notice.until <= clock.now()


def list_changes(place: Territory, situation: Situation | None) -> list[Change]:
    """Of the last day, the latest first; of an exercise when it is asked for, else real ones. One query."""
    left = Transition.objects.filter(
        territories.lies_in([place.pk], "contribution__territory"),
        verb=Verb.ARCHIVE,
        at__gte=clock.now() - SHOWN_AFTER,
        contribution__kind="notice",
        contribution__state=State.ARCHIVED,
        contribution__published_at__isnull=False,
        contribution__erased_at=None,
    )
    if situation is None:
        left = left.filter(contribution__nature__in=PUBLIC_NATURES)
    else:
        left = left.filter(contribution__situation=situation)
    last = {each.contribution_id: each for each in left.select_related("contribution__notice").order_by("at")[:200]}
    changes = [
        Change(
            each.contribution.title,
            each.contribution.reference,
            each.at,
            is_wrong=each.reason == Reason.UNVERIFIABLE,
            is_over=is_over(each.contribution.notice),
        )
        for each in last.values()
    ]
    return sorted(changes, key=lambda change: change.at, reverse=True)[:MOST_CHANGED]


@dataclass(frozen=True)
class Correction:
    """What the page said until then."""

    at: datetime
    title: str
    said: str


def list_corrections(notice: Notice) -> list[Correction]:
    """Of what it says first, the latest first."""
    versions = list(notice.contribution.revisions.order_by("number").values_list("created_at", "content"))
    found = [
        Correction(at, before["title"], before.get("said", ""))
        for (_made, before), (at, after) in itertools.pairwise(versions)
        if (before["title"], before.get("said")) != (after["title"], after.get("said"))
    ]
    return found[::-1]


def find_next(notice: Notice) -> Notice | None:
    """What is true, where this one was taken back: the public notice of the same signal."""
    if notice.signal_id is None:
        return None
    later = Notice.objects.filter(signal=notice.signal_id, contribution__state=State.PUBLISHED).exclude(pk=notice.pk)
    return later.select_related("contribution").order_by("-pk").first()


def write_share_text(notice: Notice, address: str, *, is_trial: bool) -> str:
    """What people paste into a conversation: it holds without its link. Of an exercise, it says so first and last."""
    row = notice.contribution
    assert row.verified_at is not None, "a public notice was checked"
    checked = timezone.localtime(row.verified_at)
    lines = [
        _("FALSE: “%(said)s”") % {"said": notice.said} if notice.is_denial else "",
        _("TRUE: %(title)s") % {"title": row.title},
        _("Checked on %(day)s, %(place)s.")
        % {"place": row.territory.name, "day": formats.date_format(checked, "j F Y, H:i")},
        address,
    ]
    words = [line for line in lines if line]
    mark = _("EXERCISE, EXERCISE, EXERCISE")
    return "\n".join([mark, *words, mark] if is_trial else words)
