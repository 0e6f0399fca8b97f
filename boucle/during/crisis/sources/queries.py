"""Queries on watched sources and external alerts in force."""

from collections.abc import Sequence
from copy import copy
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Count, Exists, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import OFFICIAL_SOURCE_TYPES, CapSeverity, CapStatus, SourceType
from boucle.during.crisis.models import ExternalAlert, Source
from boucle.during.crisis.sources import footprints, presets
from boucle.during.crisis.sources.engine import areas, kiwis, mastodon
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core import clock
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

ACTIVE_TYPES = ("Alert", "Update")
IMMINENT = timedelta(hours=6)  # a warning that starts later than this ranks below the warnings in force
MAX_WARNINGS = 50
SEVERITY_RANKS = {severity: rank for rank, severity in enumerate(CapSeverity.values)}  # most severe first


@dataclass(frozen=True)
class LocalizedAlert:
    alert: ExternalAlert
    language: str  # BCP 47 tag: "fr-FR"
    event: str
    headline: str
    description: str
    instruction: str
    sender: str  # the issuer's display name
    area: str
    begins_at: datetime
    address: str  # link to more information

    @property
    def ends_at(self) -> datetime | None:
        return None if self.alert.is_open_ended else self.alert.expires_at

    @property
    def severity(self) -> Any:
        return "" if self.alert.severity == CapSeverity.UNKNOWN else self.alert.get_severity_display()


def localize_alert(alert: ExternalAlert) -> LocalizedAlert:
    text = _pick_translation(alert.texts)
    headline = text.get("headline") or text.get("event") or alert.identifier
    return LocalizedAlert(
        alert=alert,
        language=text.get("language", ""),
        event=text.get("event", ""),
        headline=_("Neighbouring area: %(headline)s") % {"headline": headline} if alert.is_nearby else headline,
        description=text.get("description", ""),
        instruction=text.get("instruction", ""),
        sender=text.get("sender") or alert.sender,
        area=alert.area,
        begins_at=datetime.fromisoformat(text["begins_at"]) if text.get("begins_at") else alert.sent_at,
        address=text.get("web", ""),
    )


def _pick_translation(texts: Sequence[dict[str, str]]) -> dict[str, str]:
    for language in (get_language_code(), "en"):
        for text in texts:
            if text["language"][:2] == language:
                return text
    return texts[0] if texts else {}


def list_alerts_in_force(territory: Territory) -> list[LocalizedAlert]:
    return [localize_alert(each) for each in list_warnings(territory)]


def list_warnings(territory: Territory) -> list[ExternalAlert]:
    """Return the official warnings in force for a territory.

    Use the sources of this territory, of its ancestors and of its descendants. Keep an ancestor's warning only if its
    area may touch this territory.

    Orange and red warnings come first, then the others. Within each group, warnings for neighbouring areas come last.
    """
    found = select_warnings(territory).annotate(is_from_meteoalarm=Q(source__address__icontains="meteoalarm"))
    found = found.order_by("is_inside", "pk")
    distinct = {(each.sender, each.subject or each.identifier): each for each in found}
    alerts = [period for each in distinct.values() for period in _split_periods(each)]
    if not alerts:
        return []
    footprint = footprints.load_footprint(territory)
    near = [
        each for each in alerts if each.is_inside or areas.is_stored_area_relevant(each.shape, each.codes, footprint)
    ]
    zones = footprints.load_zone_names()
    for each in near:
        certainty = areas.assess_stored_area(each.shape, each.codes, each.area, footprint, zones)
        each.is_nearby = certainty == "neighbour"
        each.is_uncertain = certainty != "here"
    near.sort(key=_rank_warning)
    return list(near[:MAX_WARNINGS])


def _split_periods(alert: Any) -> list[Any]:
    """Return a copy of the alert for each period that has not ended. The copies must not be saved."""
    copies = []
    for period in alert.periods:
        copies.append(copy(alert))
        vars(copies[-1]).update(period, expires_at=datetime.fromisoformat(period["expires_at"]))
    return [each for each in copies or [alert] if each.expires_at and each.expires_at > clock.now()]


def _rank_warning(alert: ExternalAlert) -> tuple[bool, bool, bool, int, float, int]:
    rank = SEVERITY_RANKS.get(alert.severity, len(SEVERITY_RANKS))
    is_later = localize_alert(alert).begins_at > clock.now() + IMMINENT
    return (
        rank > SEVERITY_RANKS[CapSeverity.SEVERE],
        alert.is_nearby,
        is_later,
        rank,
        -alert.sent_at.timestamp(),
        alert.pk,
    )


def select_warnings(territory: Territory) -> QuerySet[Any]:
    inside = territories_queries.match_within([territory.pk], "source__territory")
    return ExternalAlert.objects.annotate(is_inside=inside).filter(
        inside | territories_queries.match_containing(territory.pk, "source__territory"),
        source__is_on=True,
        is_here=True,
        is_over=False,
        status=CapStatus.ACTUAL,
        type__in=ACTIVE_TYPES,
        expires_at__gt=clock.now(),
    )


def get_public_url(source: Source) -> str:
    if source.type == SourceType.GAUGE and (network := kiwis.get_network(source.query)):
        return kiwis.NETWORKS[network].website
    if source.type != SourceType.MASTODON:
        return presets.PUBLIC_URLS.get(SourceType(source.type), source.address)
    return mastodon.build_public_url(mastodon.Timeline(source.address, source.query))


def list_sources(territory: Territory) -> list[Source]:
    """Return a territory's sources, annotated with `message_count` and `warnings` (the number of alerts in force)."""
    in_force = Q(alerts__is_here=True, alerts__is_over=False)
    counted = Source.objects.filter(territory=territory).annotate(
        message_count=Count("messages", distinct=True), warnings=Count("alerts", filter=in_force, distinct=True)
    )
    return list(counted.order_by("-is_on", "name", "id"))


def list_watched_territories(user: accounts_queries.AnyUser) -> list[Territory]:
    """Return the member's territories that are covered, wholly or partly, by an official source."""
    scopes = accounts_queries.list_scopes(user).filter(accounts_queries.match_right(Right.SEE), theme=None)
    official = Source.objects.filter(type__in=OFFICIAL_SOURCE_TYPES)
    around = Exists(official.filter(territory__inward__inside=OuterRef("pk")))
    inside = Exists(official.filter(territory__outward__outside=OuterRef("pk")))
    return list(Territory.objects.filter(around | inside, pk__in=scopes.values("territory")))


def list_unwatched_territories(user: accounts_queries.AnyUser) -> list[Territory]:
    """Return the territories without an official source, if the member may add one there."""
    scopes = accounts_queries.list_scopes(user).filter(accounts_queries.match_right(Right.DECIDE), theme=None)
    official = Source.objects.filter(type__in=OFFICIAL_SOURCE_TYPES, territory__inward__inside=OuterRef("pk"))
    unwatched = Territory.objects.filter(
        ~Exists(official.filter(neighbour_site=None)), pk__in=scopes.values("territory")
    )
    return [each for each in unwatched if presets.list_presets(each)]
