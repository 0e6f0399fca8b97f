"""Who is sent an alert, and in which words.

Somebody whose address is unknown gets every alert that touches their commune.
"""

from collections import Counter
from dataclasses import dataclass, field
from typing import NamedTuple

import shapely

from boucle.during.watch.alerts import display
from boucle.during.watch.alerts.engine import areas
from boucle.during.watch.enums import AlertChannel
from boucle.during.watch.models import AlertSubscriber, PublicAlert
from boucle.during.watch.subscribers import streets
from boucle.foundation.core import text, tiles
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.enums import ErrorType
from boucle.foundation.sms.models import OptOut
from boucle.foundation.territories.models import Within

CHUNK_SIZE = 1000
MARGIN_METRES = 50  # a street without house numbers has a single point
METRES_PER_DEGREE = 111_195


class Recipient(NamedTuple):
    id: int
    channel: str
    destination: str
    contact_id: int | None
    language: str
    address: str
    lat: float | None
    lon: float | None


class Audience:
    def __init__(self, alert: PublicAlert) -> None:
        places = [commune.pk for commune in alert.communes.all()] or [alert.room.situation.territory_id]
        inside = Within.objects.filter(outside__in=places).values_list("inside", flat=True)
        around = Within.objects.filter(inside__in=places).values_list("outside", flat=True)
        self.territory_ids = {*inside, *around}
        self.circle = areas.parse_circle(alert.circle)
        self.polygon = (
            areas.parse_polygon(alert.polygon).buffer(MARGIN_METRES / METRES_PER_DEGREE) if alert.polygon else None
        )
        self.streets = {name: streets.list_key_words(name) for name in alert.streets}
        self.texts = {each.language: each for each in display.build_alert_texts(alert)}

    def load_chunk(self, after: int) -> tuple[list[Recipient], int | None]:
        """Return the recipients among the next subscribers, and the id to resume from; None at the end."""
        # Filter by territory in Python: in SQL, each chunk would sort all of the territories' subscribers again.
        subscribers = AlertSubscriber.objects.filter(pk__gt=after, confirmed_at__isnull=False).order_by("pk")
        rows = list(subscribers.values_list("territory", *Recipient._fields)[:CHUNK_SIZE])
        local = [Recipient(*row[1:]) for row in rows if row[0] in self.territory_ids]
        return [each for each in local if self.includes(each)], rows[-1][1] if len(rows) == CHUNK_SIZE else None

    def includes(self, recipient: Recipient) -> bool:
        if not self.can_locate(recipient):
            return True
        if self.streets:
            return bool(self.list_streets(recipient))
        lat, lon = recipient.lat or 0, recipient.lon or 0
        if self.circle:
            metres = tiles.distance_metres(self.circle.lat, self.circle.lon, lat, lon)
            return metres <= self.circle.kilometres * 1000 + MARGIN_METRES
        return self.polygon is None or bool(shapely.contains_xy(self.polygon, lon, lat))

    def can_locate(self, recipient: Recipient) -> bool:
        """Whether enough is known to tell if they are in the alert's area."""
        if self.streets:
            return bool(recipient.address)
        return recipient.lat is not None or not (self.circle or self.polygon)

    def list_streets(self, recipient: Recipient) -> list[str]:
        words = text.tokenize(recipient.address) if self.streets else []
        return [name for name, key_words in self.streets.items() if streets.is_in_street(words, key_words)]

    def get_text(self, language: str) -> display.AlertText:
        """Return the text in this language, or in the main language if the translation lacks an instruction."""
        found = self.texts.get(language)
        return found if found and not found.untranslated_steps else next(iter(self.texts.values()))


@dataclass
class Preview:
    has_gateway: bool
    gateway_error: ErrorType | None
    channels: Counter[str] = field(default_factory=Counter)
    streets: dict[str, int] = field(default_factory=dict)  # subscribers in each; 0 may be a misspelling
    segments: int = 0  # billed SMS
    unlocated: int = 0

    @property
    def exceeds_limit(self) -> bool:
        return self.segments > sms_queries.get_usage().remaining


def preview_audience(alert: PublicAlert) -> Preview:
    audience = Audience(alert)
    preview = Preview(
        sms_queries.has_gateway(), sms_queries.get_blocking_error(), streets=dict.fromkeys(alert.streets, 0)
    )
    seen = set(OptOut.objects.values_list("number", flat=True))
    after: int | None = 0
    while after is not None:
        recipients, after = audience.load_chunk(after)
        for recipient in recipients:
            if recipient.destination not in seen:
                seen.add(recipient.destination)
                _count_recipient(preview, audience, recipient)
    return preview


def _count_recipient(preview: Preview, audience: Audience, recipient: Recipient) -> None:
    channel = get_channel(recipient, has_gateway=preview.has_gateway)
    preview.channels[channel] += 1
    preview.unlocated += not audience.can_locate(recipient)
    if channel == AlertChannel.SMS:
        preview.segments += audience.get_text(recipient.language).short.size.texts
    for name in audience.list_streets(recipient):
        preview.streets[name] += 1


def get_channel(recipient: Recipient, *, has_gateway: bool) -> str:
    return AlertChannel.CALL if recipient.channel == AlertChannel.SMS and not has_gateway else recipient.channel
