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

import shapely

from boucle.during.crisis.alerts import display
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.alerts.evacuations import Exclusion
from boucle.during.crisis.enums import AlertChannel, CapMessageType
from boucle.during.crisis.maps import streets
from boucle.during.crisis.maps.engine import areas
from boucle.during.crisis.models import AlertSubscriber, PublicAlert
from boucle.foundation.core import formatting, text, tiles
from boucle.foundation.messages import queries as messages_queries
from boucle.foundation.sms import backends as sms_backends
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.enums import ErrorType
from boucle.foundation.sms.models import OptOut
from boucle.foundation.territories.addresses import coverage, tokens
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory, Within

CHUNK_SIZE = 4000
MARGIN_METRES = 50  # a street without house numbers has a single point


class Recipient(NamedTuple):
    id: int
    territory_id: int
    channel: str
    destination: str
    contact_id: int | None
    language: str
    address: str
    lat: float | None
    lon: float | None
    name: str


class ExcludedArea:
    """An evacuated area that an alert leaves out. It matches strictly, so that a doubtful address gets the alert."""

    def __init__(self, exclusion: Exclusion) -> None:
        inside = Within.objects.filter(outside__in=exclusion["communes"])
        self.territory_ids = set(inside.values_list("inside", flat=True))
        self.streets = {_build_street_key(name) for name in exclusion["streets"]} - {()}
        self.circle = areas.parse_circle(exclusion["circle"])
        self.polygon = areas.parse_polygon(exclusion["polygon"]) if exclusion["polygon"] else None

    def includes(self, recipient: Recipient) -> bool:
        if recipient.territory_id not in self.territory_ids:
            return False
        if not (self.circle or self.polygon):
            return _build_street_key(recipient.address) in self.streets
        lat, lon = recipient.lat, recipient.lon
        names_a_house = streets.parse_street(recipient.address) and any(map(str.isdecimal, recipient.address))
        if lat is None or lon is None or (recipient.address and not names_a_house):
            return False
        if self.circle:
            return tiles.distance_metres(self.circle.lat, self.circle.lon, lat, lon) <= self.circle.kilometres * 1000
        return bool(shapely.contains_xy(self.polygon, lon, lat))


def _build_street_key(address: str) -> tuple[str, ...]:
    """Return a street's type and key words, so that "rue de Grimaud" is not taken for "route de Grimaud"."""
    words = streets.parse_street(address)
    expanded = (tokens.EXPANSIONS.get(word, word) for word in text.tokenize(address))
    return (next((word for word in expanded if word in streets.ROAD_TYPES), ""), *words) if words else ()


class Area:
    def __init__(self, alert: PublicAlert) -> None:
        places = [commune.pk for commune in alert.communes.all()] or [alert.room.situation.territory_id]
        inside = Within.objects.filter(outside__in=places).values_list("inside", flat=True)
        around = Within.objects.filter(inside__in=places, distance__gt=0).values_list("outside", flat=True)
        self.territory_ids = {*inside.exclude(inside__group_access=GroupAccess.NONE), *around}
        self.circle = areas.parse_circle(alert.circle)
        self.polygon = (
            areas.parse_polygon(alert.polygon).buffer(MARGIN_METRES / coverage.METRES_PER_DEGREE)
            if alert.polygon
            else None
        )
        self.streets = {name: streets.list_key_words(name) for name in alert.streets}
        self.names_district = any(map(streets.is_district, alert.streets))
        self.excluded = [ExcludedArea(each) for each in alert.exclusions]
        self._territory = alert.room.situation.territory
        self._street_words: dict[int, frozenset[str]] = {}

    def includes(self, recipient: Recipient) -> bool:
        if recipient.territory_id not in self.territory_ids or self.leaves_out(recipient):
            return False
        if not self.can_locate(recipient):
            return True
        if self.streets:
            return bool(self.list_streets(recipient))
        lat, lon = recipient.lat or 0, recipient.lon or 0
        if self.circle:
            metres = tiles.distance_metres(self.circle.lat, self.circle.lon, lat, lon)
            is_inside = metres <= self.circle.kilometres * 1000 + MARGIN_METRES
        else:
            is_inside = self.polygon is None or bool(shapely.contains_xy(self.polygon, lon, lat))
        return (
            is_inside or self._drawing.judge_outside(lat, lon, recipient.address, recipient.territory_id) is not False
        )

    @cached_property
    def _drawing(self) -> coverage.Area:
        shape = areas.draw_circle(self.circle) if self.circle else self.polygon
        return coverage.Area(shape, coverage.Gazetteer(self._territory))

    def leaves_out(self, recipient: Recipient) -> bool:
        return bool(self.excluded) and any(area.includes(recipient) for area in self.excluded)

    def can_locate(self, recipient: Recipient) -> bool:
        """Return whether the subscriber's address is precise enough to compare with the alert's area."""
        if self.streets:
            return bool(self.list_streets(recipient)) or (not self.names_district and self._has_known_street(recipient))
        if not (self.circle or self.polygon):
            return True
        # The point of a hamlet or of a vague address may be far from the house.
        return recipient.lat is not None and (not recipient.address or bool(streets.parse_street(recipient.address)))

    def _has_known_street(self, recipient: Recipient) -> bool:
        """Return whether the address names a street. If an address base is loaded, the street must be in it."""
        words = streets.parse_street(recipient.address)
        place = recipient.territory_id
        if not words:
            return False
        if place not in self._street_words:
            self._street_words[place] = streets.load_street_words(Territory.objects.get(pk=place))
        return not self._street_words[place] or words[0] in self._street_words[place]

    def list_streets(self, recipient: Recipient) -> list[str]:
        words = text.tokenize(recipient.address) if self.streets else []
        return [name for name, key_words in self.streets.items() if streets.is_in_street(words, key_words)]


class Audience:
    """The recipients and texts of an alert.

    A cancellation also goes to the areas of the alert's earlier versions, because people there may have been told to
    evacuate and must learn that it is over.
    """

    def __init__(self, alert: PublicAlert) -> None:
        is_end = alert.type == CapMessageType.CANCEL
        self.area = Area(alert)
        self.earlier_areas = [Area(each) for each in alerts_queries.list_predecessors(alert)]
        self.areas = [self.area, *self.earlier_areas] if is_end else [self.area]
        self.texts = {each.language: each for each in display.build_alert_texts(alert)}

    def includes(self, recipient: Recipient) -> bool:
        return not self.area.leaves_out(recipient) and any(area.includes(recipient) for area in self.areas)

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


def load_subscribers(after: int) -> tuple[list[Recipient], int | None]:
    """Return the next chunk of the whole site's subscribers, and the id to resume from (None after the last chunk).

    The caller filters by area in Python. With an SQL filter on territories, the database would sort all their
    subscribers again for each chunk.
    """
    subscribers = AlertSubscriber.objects.filter(pk__gt=after, confirmed_at__isnull=False).order_by("pk")
    rows = list(map(Recipient._make, subscribers.values_list(*Recipient._fields)[:CHUNK_SIZE]))
    return rows, rows[-1].id if len(rows) == CHUNK_SIZE else None


@dataclass
class Preview:
    territory_id: int
    gateway_error: ErrorType | None
    channels: Counter[str] = field(default_factory=Counter)
    # Number of subscribers in each street; 0 may mean a misspelt name.
    streets: dict[str, int] = field(default_factory=dict)
    segments: int = 0  # billed SMS
    unlocated: int = 0
    left_out: int = 0  # subscribers in the evacuated areas that the alert leaves out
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
    preview = Preview(sender_id, sms_queries.get_blocking_error(sender_id), streets=dict.fromkeys(alert.streets, 0))
    prefix = sms_queries.get_reachable_prefix()
    skipped = set(OptOut.objects.values_list("number", flat=True))
    callees = Callees()
    after: int | None = 0
    while after is not None:
        recipients, after = load_subscribers(after)
        to_call = []
        for recipient in recipients:
            if not audience.includes(recipient):
                is_left_out = audience.area.leaves_out(recipient)
                preview.left_out += is_left_out
                preview.dropped += not is_left_out and any(
                    each.includes(recipient) for each in audience.earlier_areas[:1]
                )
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
    preview.unlocated += not audience.area.can_locate(recipient)
    if channel == AlertChannel.SMS:
        preview.segments += audience.get_text(recipient.language).subscriber_sms.size.texts
    for name in audience.area.list_streets(recipient):
        preview.streets[name] += 1


def get_channel(recipient: Recipient, reachable_prefix: str | None) -> str:
    """A subscriber whom the gateway cannot text is phoned."""
    can_text = reachable_prefix is not None and recipient.destination.startswith(reachable_prefix)
    return AlertChannel.CALL if recipient.channel == AlertChannel.SMS and not can_text else recipient.channel
