"""Everything that is known of a case, from every channel, newest first."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from boucle.during.cases import queries
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.models import Household, Message
from boucle.during.mutual_aid.models import Need

MAX_EVENTS = 50


@dataclass(frozen=True)
class Event:
    at: datetime
    title: str
    text: str = ""
    author: str = ""
    url: str = ""


def list_events(case: Case) -> list[Event]:
    """Two crises of an earlier release each have the same update, which is shown once."""
    events = [*map(_describe_update, queries.select_history(case)[:MAX_EVENTS]), *_iter_channels(case)]
    if case.zone and case.instruction:
        events.append(Event(case.zone.created_at, _("Order to evacuate"), case.zone.title))
    return sorted(dict.fromkeys(events), key=lambda event: event.at, reverse=True)[:MAX_EVENTS]


def _describe_update(update: StatusUpdate) -> Event:
    title = _("No answer") if update.is_unanswered else update.get_status_display()
    if update.place:
        title = f"{title} ({update.place})".strip()
    counts = _("Left: %(left)s, arrived: %(arrived)s, missing: %(missing)s.") % update.counts if update.counts else ""
    author = ", ".join(filter(None, [update.get_source_display(), update.team or str(update.user or "")]))
    return Event(update.at, title, f"{counts} {update.note}".strip(), author)


def _iter_channels(case: Case) -> Iterator[Event]:
    is_about = queries.match_group(case, "case__")
    for message in Message.objects.filter(is_about).defer("photo").select_related("entered_by")[:MAX_EVENTS]:
        url = reverse("crisis:signal", args=[message.room_id, message.signal_id])
        title = str(capfirst(message.get_origin_display()))
        yield Event(message.said_at, title, message.text, str(message.entered_by or ""), url)
    for need in Need.objects.filter(is_about, declaration=None).select_related("contribution"):
        row = need.contribution
        yield Event(
            row.created_at, _("Request for help"), row.text, url=reverse("mutual_aid:dispatch", args=[row.reference])
        )
    for stay in Household.objects.filter(is_about).exclude(needs="").select_related("shelter"):
        yield Event(stay.arrived_at, _("Needs noted at the shelter"), stay.needs, stay.shelter.name)
