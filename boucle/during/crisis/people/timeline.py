"""Everything that is known of a case, from every channel, newest first."""

from collections import defaultdict
from collections.abc import Container, Iterator
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Case as Switch
from django.db.models import OuterRef, Q, Subquery, TextField, When
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.during.cases import engine, queries
from boucle.during.cases.enums import CaseStatus, StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.alerts.subscribers import deliveries
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import Message, PublicAlert, Room, Stay
from boucle.during.crisis.people.display import DISPLACED, HABITABLE, Row, find_other_orders, get_label
from boucle.during.crisis.people.queries import RESIDENTS_PURPOSES
from boucle.during.crisis.signals.senders import hash_author
from boucle.during.mutual_aid.models import Need
from boucle.foundation.core import clock, phones
from boucle.foundation.sms.enums import Status
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.voice.models import Call

MAX_EVENTS = 200
MAX_ATTEMPTS = 20  # for each channel
MAX_NOTES = 3
ELSEWHERE = (StatusSource.SIGNAL, StatusSource.SMS)  # a task already quotes its signal's messages


@dataclass(frozen=True)
class Event:
    at: datetime
    title: str
    text: str = ""
    author: str = ""
    url: str = ""
    message_id: int = 0


def list_events(case: Case) -> list[Event]:
    """Rows that two crises made from one record may each hold the same update, which is shown once."""
    updates = queries.select_history(case).exclude(is_notified=False)
    if case.zone and case.is_lifted:  # the orders are events of their own, and say nothing of the people
        updates = updates.exclude(status=CaseStatus.TO_WARN, source=StatusSource.ORDER, seen_at=None)
    events = [_describe_update(each) for each in updates[: MAX_EVENTS + 1]]
    events += _iter_channels(case)
    events += _iter_parts(case)
    where = _("perhaps in the zone") if case.is_unlocated else case.street
    if case.zone and case.instruction:
        events.append(Event(case.zone.created_at, _("Order to evacuate"), where))
    if case.zone and case.zone.ended_at and case.is_lifted:
        events.append(Event(case.zone.ended_at, _("Order to return"), where))
    events = sorted(dict.fromkeys(events), key=lambda event: event.at, reverse=True)
    if len(events) > MAX_EVENTS:
        return [*events[:MAX_EVENTS], Event(events[MAX_EVENTS].at, _("Older events are not shown"), "")]
    return events


def list_events_and_attempts(case: Case) -> list[Event]:
    """Add the automatic calls and the alerts by SMS, none of which proves that they were told. It hides no event."""
    events = [*list_events(case), *_iter_calls(case), *_iter_sms_alerts(case)]
    return sorted(events, key=lambda event: event.at, reverse=True)


def list_needs(row: Row) -> list[str]:
    """Return what a team must know before it goes: how many they are, their needs, and what was last said of them."""
    case = row.case
    remarks = Case.objects.filter(queries.match_group(case)).exclude(remarks="").values_list("remarks", flat=True)
    notes = queries.select_history(case).exclude(note="").exclude(source__in=ELSEWHERE).values_list("note", flat=True)
    size = ngettext("%(count)d person", "%(count)d people", case.headcount) % {"count": case.headcount}
    is_group = case.headcount > 1 and not case.counts
    return list(dict.fromkeys([*([size] if is_group else []), *_name_absent(case), *remarks, *notes[:MAX_NOTES]]))


def build_rows(cases: list[Case], doubted_ids: Container[int] = ()) -> list[Row]:
    """Give each case the words that came with a grave status, then the remarks on its people."""
    ids = [case.pk for case in cases]
    rows = Case.objects.filter(Q(pk__in=ids) | Q(merged_into__in=ids))
    explained = rows.annotate(reason=Switch(When(status__in=engine.AT_RISK, then=_select_reason())))
    texts = defaultdict(list, {case.pk: _name_absent(case) for case in cases})
    for pk, root_id, reason, remarks in explained.values_list("pk", "merged_into", "reason", "remarks"):
        lines = texts[root_id or pk]
        lines.insert(0, reason or "")
        lines.extend(remarks.splitlines())
    other_orders = find_other_orders(cases)
    needs = {pk: " · ".join(filter(None, dict.fromkeys(lines))) for pk, lines in texts.items()}
    return [Row(case, needs[case.pk], other_orders.get(case), case.pk in doubted_ids) for case in cases]


def _iter_calls(case: Case) -> Iterator[Event]:
    """A call in which a key was pressed is already among the updates."""
    rows = Case.objects.filter(queries.match_group(case)).values("pk")
    calls = Call.objects.filter(purpose__in=RESIDENTS_PURPOSES, reference__in=rows, key="").exclude(placed_at=None)
    for call in calls.defer("text").order_by("-pk")[:MAX_ATTEMPTS]:
        title = _("Automatic call: %(result)s") % {"result": call.result}
        yield Event(call.placed_at or call.created_at, title, _name_number(case, call.number))


def _iter_sms_alerts(case: Case) -> Iterator[Event]:
    if not case.phones:
        return
    alerts = PublicAlert.objects.filter(room__situation__in=queries.select_crises(case)).exclude(sent_at=None)
    batches = list(map(deliveries.get_batch, alerts.values_list("pk", flat=True)))
    sent = OutgoingSms.objects.filter(batch__in=batches, number__in=case.phones.splitlines())
    for sms in sent.defer("text").order_by("-pk")[:MAX_ATTEMPTS]:
        reason = sms.get_error_display() if sms.status in (Status.QUEUED, Status.FAILED) else ""
        result = ", ".join(filter(None, [sms.get_status_display(), reason]))
        title = _("Alert by SMS: %(result)s") % {"result": result}
        yield Event(sms.sent_at or sms.created_at, title, _name_number(case, sms.number))


def _name_number(case: Case, number: str) -> str:
    """Say which number was tried, unless it is their only one."""
    return "" if number == case.phones else phones.format_for_display(number, case.territory.country)


def _name_absent(case: Case) -> list[str]:
    names = queries.list_absent_names(case)
    return [_("Not at the shelter: %(names)s") % {"names": ", ".join(names)}] if names else []


def _select_reason() -> Coalesce:
    """Select the note that came with the status, or else the latest open message."""
    updates = StatusUpdate.objects.filter(case=OuterRef("pk"), at=OuterRef("status_at")).exclude(note="")
    notes = updates.exclude(source=StatusSource.ORDER).order_by("pk").values("note")
    messages = Message.objects.filter(case=OuterRef("pk"), signal__ended_at=None).exclude(origin=Origin.LOG)
    latest = messages.order_by("-said_at").values("text")
    return Coalesce(Subquery(notes[:1]), Subquery(latest[:1]), output_field=TextField())


def _describe_update(update: StatusUpdate) -> Event:
    title = _("No answer") if update.is_unanswered else update.get_status_display()
    if update.is_notified:
        title = _("Told that the order is lifted")
    if update.is_displaced is not None:
        home = get_label(DISPLACED if update.is_displaced else HABITABLE)
        title = " · ".join(filter(None, [home, title]))
    if update.place:
        title = f"{title} ({update.place})".strip()
    counts = _("Left: %(left)s, arrived: %(arrived)s, missing: %(missing)s.") % update.counts if update.counts else ""
    author = ", ".join(filter(None, [update.get_source_display(), update.team or str(update.user or "")]))
    return Event(update.at, title, f"{counts} {update.note}".strip(), author)


def _iter_channels(case: Case) -> Iterator[Event]:
    is_about = queries.match_group(case, "case__")
    own = Message.objects.filter(is_about)
    from_teams = Q(signal__in=own.values("signal"), external_id__startswith="task:")
    messages = Message.objects.filter(Q(pk__in=own.exclude(origin=Origin.LOG)) | from_teams | _match_texted(case))
    for message in messages.defer("photo").select_related("entered_by")[: MAX_EVENTS + 1]:
        url = reverse("crisis:signal", args=[message.room_id, message.signal_id])
        title = str(capfirst(message.get_origin_display()))
        yield Event(message.said_at, title, message.text, str(message.entered_by or ""), url, message.pk)
    for need in Need.objects.filter(is_about, declaration=None).select_related("contribution"):
        row = need.contribution
        yield Event(
            row.created_at, _("Request for help"), row.text, url=reverse("mutual_aid:dispatch", args=[row.reference])
        )
    for stay in Stay.objects.filter(is_about).exclude(needs="").select_related("shelter"):
        yield Event(stay.arrived_at, _("Needs noted at the shelter"), stay.needs, stay.shelter.name)


def _match_texted(case: Case) -> Q:
    """Match the SMS from the case's numbers, even those that seemed to be about somebody else."""
    crises = Room.objects.filter(situation__in=queries.select_crises(case)).select_related("situation__territory")
    rooms = list(crises) if case.phones else []
    authors = [hash_author(room, number) for room in rooms for number in case.phones.splitlines()]
    return Q(room__in=rooms, origin=Origin.SMS, author__in=authors)


def _iter_parts(case: Case) -> Iterator[Event]:
    """Link the cases that a split has parted. The event is dated from the other's latest news."""
    is_parted = Q(split_from=case) | Q(pk=case.split_from_id or 0)
    for other in Case.objects.filter(is_parted, merged_into=None).exclude(status_at=None):
        url = reverse("crisis:party", args=[other.situation_id, other.pk])
        at = other.status_at or clock.now()
        yield Event(at, _("Followed apart: no. %(number)d") % {"number": other.pk}, other.get_status_display(), url=url)
