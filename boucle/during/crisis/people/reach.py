"""Count whom an order has reached, and by which channel. Only a person's own answer proves that they heard."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from typing import NamedTuple

from django.db import models
from django.db.models import QuerySet
from django.utils.translation import pgettext_lazy

from boucle.during.cases import engine
from boucle.during.cases import queries as cases_queries
from boucle.during.cases.enums import CaseKind, CaseStatus, StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.alerts.subscribers import deliveries
from boucle.during.crisis.enums import CapMessageType
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.models import PublicAlert, Zone
from boucle.during.crisis.orders.actions import residents
from boucle.during.crisis.people.queries import RESIDENTS_PURPOSES
from boucle.during.crisis.queries import is_exercise
from boucle.foundation.core import clock
from boucle.foundation.sms.enums import Status
from boucle.foundation.sms.models import IncomingSms, OutgoingSms
from boucle.foundation.voice.enums import Outcome
from boucle.foundation.voice.models import Call


class Channel(models.TextChoices):
    SMS = "sms", pgettext_lazy("channel", "SMS")
    VOICE = "voice", pgettext_lazy("channel", "Automatic call")
    CALL = "call", pgettext_lazy("channel", "Call by a person")
    DOOR = "door", pgettext_lazy("channel", "Visit")
    OTHER = "other", pgettext_lazy("channel", "Form, shelter or crisis team")


class Result(models.TextChoices):
    """Best first: a household counts once for each channel."""

    HEARD = "heard", pgettext_lazy("reach", "Answered")
    WAITING = "waiting", pgettext_lazy("reach", "Under way")
    SILENT = "silent", pgettext_lazy("reach", "No answer")
    FAILED = "failed", pgettext_lazy("reach", "Failed")


CHANNELS: dict[str, Channel] = {
    StatusSource.SMS: Channel.SMS,
    StatusSource.VOICE: Channel.VOICE,
    StatusSource.CALL: Channel.CALL,
    StatusSource.DOOR: Channel.DOOR,
    **dict.fromkeys((StatusSource.SELF, StatusSource.SHELTER, StatusSource.STAFF), Channel.OTHER),
}
NO_PROOF = ("", CaseStatus.TO_WARN, CaseStatus.MISSING)
LASTING = (*engine.GRAVITY, *engine.OUT)  # a new message does not undo these
SMS_RESULTS: dict[str, Result] = {Status.QUEUED: Result.WAITING, Status.FAILED: Result.FAILED}
UNMADE = (Outcome.BAD_NUMBER, Outcome.FAILED)


@dataclass
class Home:
    """A household, a site, or a door at which nobody is known."""

    street: str
    door: str
    case_id: int = 0
    numbers: list[str] = field(default_factory=list)
    is_named: bool = False
    asked_at: datetime | None = None  # when it last had something new to hear, if after the order
    results: dict[Channel, Result] = field(default_factory=dict)

    @property
    def has_answered(self) -> bool:
        return Result.HEARD in self.results.values()

    def note(self, channel: Channel, result: Result, at: datetime | None = None) -> None:
        """What happened `at` an earlier time was about an earlier message, and does not count."""
        if at and self.asked_at and at < self.asked_at:
            return
        self.results[channel] = min(result, self.results.get(channel, result), key=list(Result).index)


class Street(NamedTuple):
    name: str
    doors: int
    unreached: int
    without_number: int  # of those unreached
    has_unknown_doors: bool  # no address base gives its houses


class Reach:
    def __init__(self, zone: Zone) -> None:
        self.zone = zone
        self.situation = zone.room.situation
        self.period = (zone.created_at, zone.ended_at or clock.now())  # later messages are about its end

    @cached_property
    def homes(self) -> list[Home]:
        homes = list(self._iter_evacuated() if self.zone.is_evacuation else self._iter_subscribed())
        by_case = {each.case_id: each for each in homes if each.case_id}
        homes = [each for each in homes if by_case.get(each.case_id, each) is each]  # two lists may have one person
        self._note_sms(homes)
        self._note_calls(by_case)
        self._note_news(by_case)
        return homes

    @cached_property
    def households(self) -> list[Home]:
        return [each for each in self.homes if each.is_named]

    @property
    def answered_count(self) -> int:
        return sum(each.has_answered for each in self.households)

    @property
    def silent_count(self) -> int:
        return len(self.households) - self.answered_count

    @property
    def without_number_count(self) -> int:
        return sum(each.without_number for each in self.streets)

    @property
    def has_unknown_doors(self) -> bool:
        return any(each.has_unknown_doors for each in self.streets) or not self.streets

    @property
    def table(self) -> list[tuple[str, list[int]]]:
        """Return each channel that was used, with its households for each result."""
        counts = Counter(item for home in self.households for item in home.results.items())
        rows = [(str(channel.label), [counts[channel, result] for result in Result]) for channel in Channel]
        return [(label, cells) for label, cells in rows if any(cells)]

    @cached_property
    def streets(self) -> list[Street]:
        """The least reached come first."""
        by_street: dict[str, list[Home]] = defaultdict(list)
        for home in (each for each in self.homes if each.street):
            by_street[home.street].append(home)
        streets = [_count_street(name, homes) for name, homes in by_street.items()]
        return sorted(streets, key=lambda each: (-_compute_unreached_share(each), -each.unreached, each.name))

    def _iter_evacuated(self) -> Iterator[Home]:
        cases = cases_queries.select_cases(self.situation).filter(zone=self.zone).order_by()
        columns = ("pk", "street", "door", "kind", "phones", "since")
        for pk, street, door, kind, numbers, since in cases.values_list(*columns):
            yield Home(street, door, pk, numbers.splitlines(), kind != CaseKind.ADDRESS, since)

    def _iter_subscribed(self) -> Iterator[Home]:
        """Other orders put on the list of people only those whom somebody must phone."""
        impact = Impact(self.zone)
        yield from (Home(each.street, each.house_key) for each in impact.list_houses())
        yield from self._iter_registered(impact)
        rows = cases_queries.select_all(self.situation).exclude(subscriber_id=None)
        listed = {
            each.subscriber_id: (each.root_id, each.since)
            for each in rows.only("subscriber_id", "merged_into", "since")
        }
        subscribers = impact.select_subscribers().filter(channel__in=residents.BY_PHONE)
        for each in () if is_exercise(self.zone.room) else subscribers:
            if impact.judge_subscriber(each) is not False:
                home = each.location
                street = home.street if home.house_key else ""
                pk, since = listed.get(each.pk, (0, None))
                yield Home(street, home.house_key, pk, [each.destination], is_named=True, asked_at=since)

    def _iter_registered(self, impact: Impact) -> Iterator[Home]:
        listed = {each.contact_id: each for each in cases_queries.select_registered(self.situation)}
        for draft, _cannot_leave in residents.iter_people(impact, impact.select_near_people()):
            row = listed.get(draft.contact_id, draft)
            home = draft.location
            street = home.street if home.house_key else ""
            yield Home(street, home.house_key, row.root_id or 0, draft.phones.splitlines(), is_named=True)

    def _note_sms(self, homes: Iterable[Home]) -> None:
        alerts = (
            PublicAlert.objects.filter(zone=self.zone).exclude(type=CapMessageType.CANCEL).values_list("pk", flat=True)
        )
        sent = OutgoingSms.objects.filter(batch__in=list(map(deliveries.get_batch, alerts))).order_by("pk")
        statuses = dict(sent.values_list("number", "status"))
        received = IncomingSms.objects.filter(received_at__range=self.period).order_by("pk")
        replies = dict(received.values_list("number", "received_at"))
        for home in homes:
            for number in home.numbers:
                if number in statuses:
                    home.note(Channel.SMS, SMS_RESULTS.get(statuses[number], Result.SILENT))
                if number in statuses and number in replies:  # whatever its words
                    home.note(Channel.SMS, Result.HEARD, replies[number])

    def _note_calls(self, by_case: dict[int, Home]) -> None:
        made = Call.objects.filter(purpose__in=RESIDENTS_PURPOSES, created_at__range=self.period)
        made = made.filter(reference__in=self._select_rows().values("pk")).exclude(placed_at=None)
        roots = dict(self._select_rows().exclude(merged_into=None).values_list("pk", "merged_into"))
        for pk, key, outcome, at in made.values_list("reference", "key", "outcome", "created_at"):
            if home := by_case.get(roots.get(pk) or pk):
                home.note(Channel.VOICE, _read_call(key, outcome), at)

    def _note_news(self, by_case: dict[int, Home]) -> None:
        updates = StatusUpdate.objects.filter(case__in=self._select_rows(), at__range=self.period)
        columns = ("case", "case__merged_into", "source", "status", "is_unanswered", "at")
        for pk, root, source, status, is_unanswered, at in updates.filter(source__in=CHANNELS).values_list(*columns):
            home = by_case.get(root or pk)
            if home and (is_unanswered or status not in NO_PROOF):
                result = Result.SILENT if is_unanswered else Result.HEARD
                home.note(CHANNELS[source], result, None if status in LASTING else at)

    def _select_rows(self) -> QuerySet[Case]:
        return Case.objects.filter(pk__in=cases_queries.select_all(self.situation).values("pk"))


def _read_call(key: str, outcome: str) -> Result:
    if key:
        return Result.HEARD
    if not outcome:
        return Result.WAITING
    return Result.FAILED if outcome in UNMADE else Result.SILENT


def _count_street(name: str, homes: list[Home]) -> Street:
    """A door is reached once each of its known households has answered, or somebody has at a door with none."""
    doors: dict[object, list[Home]] = defaultdict(list)
    for home in (each for each in homes if each.door or each.is_named):
        doors[home.door or id(home)].append(home)
    unreached = [own for own in doors.values() if not _is_reached(own)]
    without_number = sum(not any(each.numbers for each in own) for own in unreached)
    is_unknown = any(not (each.door or each.is_named or each.has_answered) for each in homes)
    return Street(name, len(doors), len(unreached), without_number, is_unknown)


def _is_reached(homes: list[Home]) -> bool:
    return all(each.has_answered for each in [each for each in homes if each.is_named] or homes)


def _compute_unreached_share(street: Street) -> float:
    return 1.0 if street.has_unknown_doors else street.unreached / max(street.doors, 1)
