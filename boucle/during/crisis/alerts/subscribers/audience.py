"""Decide who is sent an alert, and in which language.

A subscriber is left out only if their address shows that they are outside the alert's area.
"""

import math
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from decimal import Decimal
from functools import cached_property
from typing import NamedTuple

from django.db.models import Q, QuerySet

from boucle.during.cases.losses import Losses
from boucle.during.crisis.alerts import display, proposals
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.alerts.evacuations import Exclusion
from boucle.during.crisis.alerts.subscribers import deliveries
from boucle.during.crisis.enums import AlertChannel, CapMessageType
from boucle.during.crisis.maps import areas as maps_areas
from boucle.during.crisis.maps.drafts import build_zone
from boucle.during.crisis.maps.engine import shapes
from boucle.during.crisis.models import AlertSubscriber, PublicAlert
from boucle.during.crisis.shelters.queries import select_confined_cases
from boucle.foundation.core import formatting, text
from boucle.foundation.messages import queries as messages_queries
from boucle.foundation.sms import backends as sms_backends
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.enums import ErrorType
from boucle.foundation.sms.models import OptOut
from boucle.foundation.territories.addresses import stored
from boucle.foundation.territories.addresses.areas import Area, Verdict, combine
from boucle.foundation.territories.addresses.values import Address
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory, Within

CHUNK_SIZE = 4000


class Recipient(NamedTuple):
    id: int
    territory_id: int
    channel: str
    destination: str
    contact_id: int | None
    language: str
    name: str
    location: Address

    @property
    def address(self) -> str:
        return self.location.words


class Reach:
    """Whom one version of an alert is for."""

    def __init__(self, alert: PublicAlert, area: Area) -> None:
        places = [commune.pk for commune in alert.communes.all()] or [alert.room.situation.territory_id]
        inside = Within.objects.filter(outside__in=places).values_list("inside", flat=True)
        around = Within.objects.filter(inside__in=places, distance__gt=0).values_list("outside", flat=True)
        self.territory_ids = {*inside.exclude(inside__group_access=GroupAccess.NONE), *around}
        self.area = area
        self.excluded = [_build_excluded_area(alert, each) for each in alert.exclusions]

    def includes(self, recipient: Recipient) -> bool:
        if recipient.territory_id not in self.territory_ids or self.leaves_out(recipient):
            return False
        return self.judge(recipient) is not False

    def judge(self, recipient: Recipient) -> Verdict:
        """Whoever subscribed to a commune gets its general alerts, wherever they live."""
        is_general = self.area.drawing is None and not self.area.stretches
        return is_general or self.area.contains(recipient.location)

    def leaves_out(self, recipient: Recipient) -> bool:
        return any(area.surely_contains(recipient.location) for area in self.excluded)


def _build_area(alert: PublicAlert) -> Area:
    """An order's message goes to the order's own area, which the alert's polygon only approximates."""
    proposal = proposals.get_proposal(alert)
    if not alert.polygon or not (alert.zone or proposal):
        return maps_areas.build_alert_area(alert)
    zone = alert.zone
    if proposal and alert.sent_at is None:
        zone = build_zone(alert.room, proposals.build_zone_draft(alert, proposal.kind))
    return maps_areas.build_zone_area(zone) if zone else maps_areas.build_alert_area(alert)


def _build_excluded_area(alert: PublicAlert, exclusion: Exclusion) -> Area:
    return Area(
        territory=alert.room.situation.territory,
        stretches=tuple(alerts_queries.list_excluded_streets(alert, exclusion)),
        drawing=maps_areas.parse_drawing(exclusion["polygon"], exclusion["circle"]),
        margin_metres=shapes.MARGIN_METRES,
        limits=tuple(Territory.objects.filter(pk__in=exclusion["communes"])),
    )


def _list_other_evacuations(end: PublicAlert) -> list[Area]:
    zones = alerts_queries.select_orders_in_force(end.room.situation)
    return [maps_areas.build_zone_area(zone) for zone in zones if zone.pk != end.zone_id]


def _list_notified(end: PublicAlert) -> set[str]:
    """Return the destinations that were sent this alert or its order, and have had no return since."""
    earlier = [each.pk for each in alerts_queries.list_predecessors(end)]
    zones = PublicAlert.objects.filter(pk__in=earlier).values("zone")
    versions = PublicAlert.objects.filter(Q(pk__in=earlier) | Q(zone__in=zones) | Q(follows__zone__in=zones))
    told: set[str] = set()
    for alert in versions.filter(sent_at__isnull=False).exclude(pk=end.pk).order_by("pk"):
        sent = deliveries.list_destinations(alert)
        told = told - sent if alert.type == CapMessageType.CANCEL else told | sent
    return told


class Audience:
    """The recipients and texts of an alert.

    A cancellation also goes to the areas of the alert's earlier versions, and to whoever was sent one: they may
    have been told to evacuate, and must learn that it is over.
    """

    def __init__(self, alert: PublicAlert) -> None:
        is_end = alert.type == CapMessageType.CANCEL
        self.area = Reach(alert, _build_area(alert))
        self.earlier_areas = [Reach(each, _build_area(each)) for each in alerts_queries.list_predecessors(alert)]
        self.areas = [self.area, *self.earlier_areas] if is_end else [self.area]
        self.told = _list_notified(alert) if is_end else set()
        self.holding = [*self.area.excluded, *_list_other_evacuations(alert)] if is_end and alert.zone_id else []
        self.texts = {each.language: each for each in display.build_alert_texts(alert)}
        is_return = is_end and alert.zone and alert.zone.is_evacuation
        self.losses = Losses(alert.room.situation, select_confined_cases(alert.room)) if is_return else None

    def includes(self, recipient: Recipient) -> bool:
        return self.concerns(recipient) and not self.is_withheld(recipient)

    def is_withheld(self, recipient: Recipient) -> bool:
        """Staff phone a bereaved, homeless or confined household instead of sending it the return."""
        key = f"subscriber:{recipient.id}"
        return bool(self.losses and self.losses.find(key, [recipient.destination], recipient.location))

    def concerns(self, recipient: Recipient) -> bool:
        if self.leaves_out(recipient):
            return False
        was_told = recipient.destination in self.told and recipient.territory_id in self.area.territory_ids
        return was_told or any(area.includes(recipient) for area in self.areas)

    def leaves_out(self, recipient: Recipient) -> bool:
        return self.area.leaves_out(recipient) or self._may_still_be_evacuated(recipient.location)

    def _may_still_be_evacuated(self, address: Address) -> bool:
        """A guess never sends anybody home. Those who gave no address asked for every message."""
        if not (self.holding and address.words):
            return False
        verdict = combine(area.contains(address) for area in self.holding)
        return not self.area.area.surely_contains(address) if verdict is None else verdict

    def get_text(self, language: str, territory_id: int | None = None) -> display.AlertText:
        """Return the text in this language, or in the main language if the translation is missing or incomplete.

        For a subscriber of a commune, its link leads to that commune's page.
        """
        found = self.texts.get(language)
        text = found if found and not found.untranslated_steps else next(iter(self.texts.values()))
        slug = self._commune_slugs.get(territory_id or 0)
        return replace(text, local_address=display.build_page_url(slug)) if slug else text

    @cached_property
    def _commune_slugs(self) -> dict[int, str]:
        communes = Territory.objects.filter(pk__in=self.area.territory_ids, level=Level.COMMUNE)
        return dict(communes.order_by().values_list("pk", "slug"))


class Callees:
    """The people on a call list. People who share a number are distinguished by name, or else by address."""

    def __init__(self, listed: Iterable[tuple[str, str, str]] = ()) -> None:
        self._keys: set[tuple[str, str]] = set()
        self._named_numbers: set[str] = set()
        for number, name, address in listed:
            self._add(number, name, address)

    def add_new(self, recipients: Iterable[Recipient]) -> list[Recipient]:
        """Add the recipients, and return those who were not listed yet."""
        named_first = sorted(recipients, key=lambda each: not each.name)
        return [each for each in named_first if self._add(each.destination, each.name, each.address)]

    def _add(self, number: str, name: str, address: str) -> bool:
        key = number, " ".join(sorted(text.tokenize(name or address)))
        is_new = key not in self._keys and (bool(name) or number not in self._named_numbers)
        self._keys.add(key)
        if name:
            self._named_numbers.add(number)
        return is_new


def list_recipients(subscribers: QuerySet[AlertSubscriber]) -> list[Recipient]:
    readers = stored.Readers()
    own = len(Recipient._fields) - 1
    rows = subscribers.values_list(*Recipient._fields[:own], "address", *stored.COLUMNS)
    return [Recipient._make((*row[:own], readers.load(row[1], *row[own:]))) for row in rows]


def load_subscribers(after: int) -> tuple[list[Recipient], int | None]:
    """Return the next chunk of the whole site's subscribers, and the id to resume from (None after the last chunk).

    The caller filters by area in Python. With an SQL filter on territories, the database would sort all their
    subscribers again for each chunk.
    """
    subscribers = AlertSubscriber.objects.filter(pk__gt=after, confirmed_at__isnull=False).order_by("pk")
    rows = list_recipients(subscribers[:CHUNK_SIZE])
    return rows, rows[-1].id if len(rows) == CHUNK_SIZE else None


@dataclass
class Preview:
    territory_id: int
    gateway_error: ErrorType | None
    channels: Counter[str] = field(default_factory=Counter)
    segments: int = 0  # billed SMS
    unlocated: int = 0
    left_out: int = 0  # subscribers in the evacuated areas that the alert leaves out
    withheld: int = 0  # see `Audience.is_withheld`
    dropped: int = 0  # subscribers who were in the previous version's area but are not in this one

    @property
    def cost(self) -> Decimal:
        return sms_queries.compute_cost(self.segments)

    @property
    def sms_duration(self) -> str:
        count = self.channels[AlertChannel.SMS]
        rate = sms_backends.get_rate() if count else 0
        return formatting.format_duration(math.ceil(count / rate / 60)) if rate else ""

    @property
    def email_duration(self) -> str:
        """Empty unless the mail server's rate is known."""
        minutes = math.ceil(self.channels[AlertChannel.EMAIL] / messages_queries.MICROSOFT_PER_MINUTE)
        return formatting.format_duration(minutes) if minutes and messages_queries.uses_microsoft() else ""

    @property
    def exceeds_email_limit(self) -> bool:
        is_over = self.channels[AlertChannel.EMAIL] > messages_queries.MICROSOFT_PER_DAY
        return is_over and messages_queries.uses_microsoft()

    @property
    def exceeds_limit(self) -> bool:
        return bool(self.segments) and not sms_queries.get_usage().allows(self.segments, self.territory_id)


def preview_audience(alert: PublicAlert) -> Preview:
    audience = Audience(alert)
    sender_id = alert.room.situation.territory_id
    preview = Preview(sender_id, sms_queries.get_blocking_error(sender_id))
    prefix = sms_queries.get_reachable_prefix()
    skipped = set(OptOut.objects.values_list("number", flat=True))
    callees = Callees()
    after: int | None = 0
    while after is not None:
        recipients, after = load_subscribers(after)
        to_call = []
        for recipient in recipients:
            if not audience.concerns(recipient):
                is_left_out = audience.leaves_out(recipient)
                preview.left_out += is_left_out
                preview.dropped += not is_left_out and any(
                    each.includes(recipient) for each in audience.earlier_areas[:1]
                )
            elif audience.is_withheld(recipient):
                preview.withheld += 1
            elif (channel := get_channel(recipient, prefix)) == AlertChannel.CALL:
                to_call.append(recipient)
            elif recipient.destination not in skipped:
                skipped.add(recipient.destination)
                _count_recipient(preview, audience, recipient, channel)
        for recipient in callees.add_new(to_call):
            _count_recipient(preview, audience, recipient, AlertChannel.CALL)
    return preview


def _count_recipient(preview: Preview, audience: Audience, recipient: Recipient, channel: str) -> None:
    preview.channels[channel] += 1
    preview.unlocated += audience.area.judge(recipient) is None
    if channel == AlertChannel.SMS:
        preview.segments += audience.get_text(recipient.language).subscriber_sms.size.texts


def get_channel(recipient: Recipient, reachable_prefix: str | None) -> str:
    """A subscriber whom the gateway cannot text is phoned."""
    can_text = reachable_prefix is not None and recipient.destination.startswith(reachable_prefix)
    return AlertChannel.CALL if recipient.channel == AlertChannel.SMS and not can_text else recipient.channel
