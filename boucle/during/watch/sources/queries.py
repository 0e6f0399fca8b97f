"""Watched sources, and the alerts of others that are in force."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import Count, Q, QuerySet
from django.utils import translation

from boucle.during.watch.enums import CapSeverity, CapStatus, SourceVariety
from boucle.during.watch.models import OutsideAlert, Source
from boucle.during.watch.sources import homes
from boucle.during.watch.sources.engine import areas, mastodon
from boucle.foundation.core import clock
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.models import Territory

IN_FORCE = ("Alert", "Update")
MOST_SHOWN = 50
RANKS = {severity: rank for rank, severity in enumerate(CapSeverity.values)}  # the worst first


@dataclass(frozen=True)
class SaidAlert:
    """An alert of somebody else in the reader's language, or in the one that is closest to it."""

    alert: OutsideAlert
    language: str  # of its words, as HTML wants it: "fr-FR"
    event: str
    headline: str
    description: str
    instruction: str
    sender: str  # who gives it, by their own name
    area: str
    begins_at: datetime
    address: str  # where they say more

    @property
    def severity(self) -> Any:
        """In words; empty when it is not known."""
        return "" if self.alert.severity == CapSeverity.UNKNOWN else self.alert.get_severity_display()


def read_alert(alert: OutsideAlert) -> SaidAlert:
    said = choose_text(alert.texts)
    return SaidAlert(
        alert=alert,
        language=said.get("language", ""),
        event=said.get("event", ""),
        headline=said.get("headline") or said.get("event") or alert.identifier,
        description=said.get("description", ""),
        instruction=said.get("instruction", ""),
        sender=said.get("sender") or alert.sender,
        area=alert.area,
        begins_at=datetime.fromisoformat(said["begins_at"]) if said.get("begins_at") else alert.sent_at,
        address=said.get("web", ""),
    )


def choose_text(texts: Sequence[dict[str, str]]) -> dict[str, str]:
    """In the reader's language, else in English, else the first one."""
    for wanted in ((translation.get_language() or "")[:2], "en"):
        for said in texts:
            if said["language"][:2] == wanted:
                return said
    return texts[0] if texts else {}


def list_alerts_in_force(territory: Territory) -> list[SaidAlert]:
    return [read_alert(each) for each in list_warnings(territory)]


def list_warnings(territory: Territory) -> list[OutsideAlert]:
    """Official warnings in force, the worst first, each once, from the sources of every territory in or around this.

    An alert that was received for a wider territory is shown where its own area touches."""
    found = select_warnings(territory)
    alerts = {(each.sender, each.identifier): each for each in found.order_by("is_inside", "pk")}.values()
    home = None if all(each.is_inside for each in alerts) else homes.find_home(territory)
    near = [each for each in alerts if each.is_inside or (home is not None and areas.is_shape_near(each.shape, home))]
    near.sort(key=lambda each: (RANKS.get(each.severity, len(RANKS)), -each.sent_at.timestamp(), each.pk))
    return list(near[:MOST_SHOWN])


def select_warnings(territory: Territory) -> QuerySet[Any]:
    inside = territories.lies_in([territory.pk], "source__territory")
    return OutsideAlert.objects.annotate(is_inside=inside).filter(
        inside | territories.lies_around(territory.pk, "source__territory"),
        source__is_on=True,
        is_here=True,
        is_over=False,
        status=CapStatus.ACTUAL,
        type__in=IN_FORCE,
        expires_at__gt=clock.now(),
    )


def find_page(source: Source) -> str:
    """Where people read what it brings."""
    if source.variety != SourceVariety.MASTODON:
        return source.address
    return mastodon.write_page_address(mastodon.Place(source.address, source.query))


def list_sources(territory: Territory) -> list[Source]:
    """With what each brought: `brought` messages, `warnings` that are in force here."""
    in_force = Q(alerts__is_here=True, alerts__is_over=False)
    counted = Source.objects.filter(territory=territory).annotate(
        brought=Count("messages", distinct=True), warnings=Count("alerts", filter=in_force, distinct=True)
    )
    return list(counted.order_by("-is_on", "name", "id"))
