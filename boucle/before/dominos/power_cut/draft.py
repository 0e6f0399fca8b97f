"""Turn the town's records and the answers into services and dependencies, without saving them.

The whole town is cut at once, so neither positions nor the layout of the network are needed.
"""

import zlib
from dataclasses import dataclass, field
from typing import Any

from django.utils.translation import gettext as _

from boucle.before.dominos.engine.reading import KIND_SYNONYMS
from boucle.before.dominos.enums import VITAL_KINDS, Kind
from boucle.before.dominos.inventory import library
from boucle.before.dominos.inventory import queries as inventory_queries
from boucle.before.dominos.models.nodes import MAX_MINUTES, Dependency, Service
from boucle.before.plans.models import Plan
from boucle.before.town.enums import MEETING_PLACES, StakeType
from boucle.before.town.models import Refuge, Site
from boucle.before.town.records.queries import select_records
from boucle.foundation.core import text
from boucle.foundation.core.columns import fit
from boucle.foundation.files.cells import kinds
from boucle.foundation.lifecycle.enums import State

GRID, MOBILE, PUMP, WATER, DEVICES, POST = "grid", "mobile", "pump", "water", "devices", "post"
UNTIMED = "yes"  # the answer for a generator whose running time is unknown
ONE_TANK = (4 * 60, 8 * 60, 24 * 60)
REMOVED_STATES = (State.ARCHIVED, State.WITHDRAWN)
SITE_KINDS: dict[str, str] = {
    StakeType.HOSPITAL: Kind.HOSPITAL,
    StakeType.CARE: Kind.CARE_HOME,
    StakeType.SCHOOL: Kind.SCHOOL,
}
UTILITY_TYPES = (StakeType.NETWORK, StakeType.PRIORITY)
# Any other site is assumed to have no backup until somebody says so.
USUALLY_BACKED_UP = (Kind.HOSPITAL, Kind.EMERGENCY, Kind.MAST, Kind.EXCHANGE, Kind.DEVICES)
# These sites are part of a network, and stop with it.
NETWORKS: dict[str, str] = {Kind.FEEDER: GRID, Kind.SUBSTATION: GRID, Kind.RESERVOIR: WATER}


@dataclass(frozen=True)
class VitalSite:
    code: str
    name: str
    kind: str = Kind.OTHER
    people: int | None = None
    point: tuple[float | None, float | None] = (None, None)
    is_vital: bool = True
    minutes: int | None = None  # its autonomy, if the plan gives one
    refuge_id: int | None = None

    @property
    def is_shelter(self) -> bool:
        return self.refuge_id is not None


@dataclass(frozen=True)
class Reserve:
    minutes: tuple[int, int, int] = (0, 0, 0)  # minimum, likely, maximum
    is_assumed: bool = True

    @property
    def likely(self) -> int:
        return self.minutes[1]


@dataclass
class Draft:
    sites: list[VitalSite]
    needs: dict[tuple[str, str], Reserve] = field(default_factory=dict)  # by (service, supplier)


def list_sites(plan: Plan) -> list[VitalSite]:
    """Return the town's sites, vital ones first."""
    post = str(plan.territory.national.command_post)
    stakes = select_records(Site, plan.territory).exclude(variety__in=MEETING_PLACES)
    shelters = select_records(Refuge, plan.territory)
    # Rows about vulnerable people may name them, so they stay in the plan.
    sites = [*map(_convert_stake, stakes.exclude(variety=StakeType.VULNERABLE)), *map(_convert_shelter, shelters)]
    if not any(map(_pumps_drinking_water, sites)):
        sites.append(VitalSite(PUMP, _("Drinking water pumps"), Kind.PUMP))
    return [VitalSite(POST, post), *sorted(sites, key=lambda site: not site.is_vital)]


def build_draft(plan: Plan, answers: dict[str, Any]) -> Draft:
    people = plan.territory.population
    country = plan.territory.country
    sites = [site for site in list_sites(plan) if site.code != PUMP or answers["water"] != "gravity"]
    sites.append(VitalSite(MOBILE, _("Mobile phone network"), Kind.MAST, people))
    if answers["devices"] != 0:
        sites.append(VitalSite(DEVICES, _("Medical devices at home"), Kind.DEVICES, answers["devices"]))
    grid = VitalSite(GRID, _("Mains electricity"), Kind.FEEDER, people, is_vital=False)
    draft = Draft([grid, VitalSite(WATER, _("Tap water"), Kind.RESERVOIR, people), *sites])
    for site in sites:
        if site.kind in NETWORKS:
            draft.needs[site.code, NETWORKS[site.kind]] = _declare(0)
            continue
        draft.needs[site.code, GRID] = _choose_backup(site, answers.get(f"generator_{site.code}", ""), country)
        if site.kind in (Kind.CARE_HOME, Kind.HOSPITAL):
            draft.needs[site.code, WATER] = _assume(Kind.CARE_HOME, Kind.RESERVOIR, country)
        if _pumps_drinking_water(site) and answers["water"] != "gravity":
            stored = 0 if answers["water"] == "pumped" else answers["water_reserve"]
            reserve = _assume(Kind.RESERVOIR, Kind.PUMP, country) if stored is None else _declare(stored)
            draft.needs[WATER, site.code] = reserve
    return draft


def compile_draft(draft: Draft) -> inventory_queries.Town:
    services = {site.code: _build_service(site) for site in draft.sites}
    needs = []
    for (code, supplier), reserve in draft.needs.items():
        low, likely, high = reserve.minutes
        needs.append(Dependency(service=services[code], supplier=services[supplier], low=low, likely=likely, high=high))
    return inventory_queries.build_town(list(services.values()), needs, is_whole=True)


def _build_service(site: VitalSite) -> Service:
    return Service(
        pk=-zlib.crc32(site.code.encode()),  # the same at each reading, and never that of a stored service
        code=site.code,
        name=fit(Service, "name", site.name).strip(),
        kind=site.kind,
        people=site.people or 0,
        lat=site.point[0],
        lon=site.point[1],
        is_vital=site.is_vital,
        is_open=False,
        restart=library.get_typical_values(site.kind).get("restart", 0),
    )


def _convert_stake(stake: Site) -> VitalSite:
    is_utility = stake.variety in UTILITY_TYPES
    guess = kinds.find_kind(stake.name, KIND_SYNONYMS) if is_utility else ""
    kind = SITE_KINDS.get(stake.variety) or guess or Kind.OTHER
    is_vital = is_utility or kind in VITAL_KINDS
    return VitalSite(f"site-{stake.pk}", stake.name, kind, stake.people, (stake.lat, stake.lon), is_vital)


def _convert_shelter(shelter: Refuge) -> VitalSite:
    hours = shelter.hours_without_power
    point = (shelter.lat, shelter.lon)
    minutes = None if hours is None else round(min(max(60 * hours, 0), MAX_MINUTES))
    size = shelter.seats or shelter.beds
    return VitalSite(f"shelter-{shelter.pk}", shelter.name, Kind.OTHER, size, point, True, minutes, shelter.pk)


def _pumps_drinking_water(site: VitalSite) -> bool:
    return site.kind == Kind.PUMP and not {"relevage", "usees", "demergement"} & set(text.tokenize(site.name))


def _choose_backup(site: VitalSite, answer: str, country: str) -> Reserve:
    """A shelter's own record comes first, because every other page reads it."""
    if site.minutes is not None and (site.minutes or answer != UNTIMED):
        return _declare(site.minutes)
    if answer not in ("", UNTIMED):
        return _declare(round(60 * float(answer)))
    if answer == UNTIMED and site.kind != Kind.HOSPITAL:
        return Reserve(ONE_TANK)
    return _assume(site.kind, Kind.FEEDER, country) if site.kind in USUALLY_BACKED_UP else Reserve()


def _declare(minutes: int) -> Reserve:
    return Reserve((minutes, minutes, minutes), is_assumed=False)


def _assume(kind: str, supplier: str, country: str) -> Reserve:
    rule = next(each for each in library.list_rules(country) if (each.service, each.supplier) == (kind, supplier))
    return Reserve((rule.low, rule.likely, rule.high))
