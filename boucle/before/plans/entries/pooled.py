"""What an intermunicipal plan (PICS) reads from its communes' records: risks, counts of sites, and offers.

None of it is about a person, so a commune that grants only figures is included. The public sees only the records that
their commune has itself published.
"""

import hashlib
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from django.db.models import Count, Min, QuerySet
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from boucle.before.plans.entries.presets import match_public
from boucle.before.plans.entries.queries import select_active_sections
from boucle.before.plans.enums import Hazard
from boucle.before.plans.models import AdoptedCopy, Milestone, Plan, Section
from boucle.before.town.enums import MEETING_PLACES, NEVER_OPEN_STAKES, Content, StakeType
from boucle.before.town.models import Equipment, Refuge, Risk, Site
from boucle.before.town.records import offers
from boucle.before.town.records.queries import format_value
from boucle.foundation.core.languages import site_language
from boucle.foundation.documents.blocks import Table
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import KnownRisk, Territory
from boucle.foundation.territories.queries import select_granting_ids

REGIME = "pics"
CONTENTS = (Content.RISKS, Content.STAKES, Content.MEANS, Content.REFUGES)


def map_sections(plan: Plan) -> dict[int, str]:
    """Map the sections that show the communes' records to their content: the first of each in a PICS."""
    if plan.territory.level == Level.COMMUNE:
        return {}
    lists = select_active_sections(plan).filter(plan__regimes__code=REGIME, content__in=CONTENTS).order_by()
    return {first: content for content, first in lists.values_list("content").annotate(Min("pk"))}


def find_table(section: Section, *, is_public: bool) -> Table | None:
    content = map_sections(section.plan).get(section.pk) if section.content in CONTENTS else None
    return build_table(section.plan.territory, content, is_public=is_public) if content else None


def build_table(group: Territory, content: str, *, is_public: bool) -> Table | None:
    """Return None if the communes have nothing to show."""
    records = select_records(group, content)
    table = BUILDERS[content](group, records.filter(match_public(records.model)) if is_public else records)
    return replace(table, caption=f"{table.caption} ({_describe_reach(group, content)})") if table.rows else None


def _describe_reach(group: Territory, content: str) -> str:
    """A table of three communes must not be read as that of all sixty."""
    communes = Territory.objects.filter(outward__outside=group, level=Level.COMMUNE)
    towns = set(select_records(group, content).values_list("town", flat=True))
    if content == Content.RISKS:
        towns.update(_select_known_risks(group).values_list("territory", flat=True))
    counts = {"count": len(towns), "total": communes.count()}
    return ngettext("%(count)d commune of %(total)d", "%(count)d communes of %(total)d", len(towns)) % counts


@site_language()
def compute_digest(plan: Plan) -> str:
    """Return a fingerprint of the tables that a plan reads from its communes, or "" if it has none."""
    tables = [build_table(plan.territory, each, is_public=False) for each in sorted(map_sections(plan).values())]
    rows = [table.rows if table else () for table in tables]
    return hashlib.blake2b(repr(rows).encode(), digest_size=16).hexdigest() if tables else ""


def has_changed_since(adoption: Milestone) -> bool:
    """Return whether the communes' tables differ from those adopted. Without a fingerprint, only additions show."""
    plan = adoption.plan
    copies = AdoptedCopy.objects.filter(milestone=adoption)
    if digest := copies.values_list("pooled_digest", flat=True).first():
        return bool(digest != compute_digest(plan))
    lists = (select_records(plan.territory, content) for content in map_sections(plan).values())
    return any(each.filter(added_on__gt=adoption.written_on).exists() for each in lists)


def has_records(group: Territory, content: str, conditions: Mapping[str, Any]) -> bool:
    if content == Content.RISKS and not conditions and _select_known_risks(group).exists():
        return True
    return select_records(group, content).filter(**conditions).exists()


def select_records(group: Territory, content: str) -> QuerySet[Any]:
    """Select the communes' records. The group's own are listed by the section itself."""
    of_communes = {"town__in": _select_commune_ids(group), "is_retired": False}
    records: dict[str, QuerySet[Any]] = {
        Content.RISKS: Risk.objects.filter(**of_communes),
        Content.STAKES: Site.objects.filter(**of_communes).exclude(variety__in=(*NEVER_OPEN_STAKES, *MEETING_PLACES)),
        Content.MEANS: offers.select_offered_means(group),
        Content.REFUGES: offers.select_offered_refuges(group),
    }
    return records[content].exclude(town=group)


def list_hazards(group: Territory) -> set[str]:
    recorded = select_records(group, Content.RISKS).values_list("hazard", flat=True)
    return {*recorded, *_select_known_risks(group).values_list("hazard", flat=True)}


def _select_commune_ids(group: Territory) -> QuerySet[Any, int]:
    return select_granting_ids([group.pk], GroupAccess.FIGURES)


def _select_known_risks(group: Territory) -> QuerySet[KnownRisk]:
    """The national register stands in for a commune that has recorded nothing yet."""
    return KnownRisk.objects.filter(territory__in=_select_commune_ids(group), territory__level=Level.COMMUNE)


def _build_risks(group: Territory, risks: QuerySet[Risk]) -> Table:
    """One row per hazard, the most widely shared first. A private description stays in its commune."""
    rows = [
        (hazard, label if is_open else "", town)
        for hazard, label, is_open, town in risks.values_list("hazard", "label", "is_open", "town__name")
    ]
    rows += _select_known_risks(group).values_list("hazard", "label", "territory__name")
    towns: defaultdict[str, set[str]] = defaultdict(set)
    for hazard, label, town in rows:
        is_named = hazard in ("", Hazard.OTHER) and label
        towns[capfirst(label if is_named else str(Hazard(hazard or Hazard.OTHER).label))].add(town)
    ordered = sorted(towns.items(), key=lambda each: (-len(each[1]), each[0]))
    body = [(name, str(len(exposed)), ", ".join(sorted(exposed))) for name, exposed in ordered]
    head = (_("Hazard"), pgettext("count", "Number"), _("Communes exposed"))
    return Table(_("Risks of the communes"), head, body, (False, True, False))


def _build_sites(group: Territory, stakes: QuerySet[Site]) -> Table:
    counted = stakes.order_by("town__name", "variety").values_list("town__name", "variety").annotate(Count("pk"))
    kinds: defaultdict[str, list[str]] = defaultdict(list)
    for town, site_type, count in counted:
        kinds[town].append(f"{capfirst(StakeType(site_type).label)} ({count})")
    body = [(town, " · ".join(found)) for town, found in kinds.items()]
    return Table(_("Sensitive sites of the communes"), (_("Commune"), _("Sensitive sites")), body)


def _build_means(group: Territory, means: QuerySet[Equipment]) -> Table:
    head = (pgettext("entry", "Name"), _("Commune"), _("How many"), _("Time to arrive (minutes)"))
    rows = _list_rows(means, ("name", "town", "quantity", "minutes"))
    return Table(_("Equipment pooled by the communes"), head, rows, (False, False, True, True))


def _build_shelters(group: Territory, refuges: QuerySet[Refuge]) -> Table:
    head = (pgettext("entry", "Name"), _("Commune"), _("Address"), _("Seats"), _("Beds"))
    rows = _list_rows(refuges, ("name", "town", "address", "seats", "beds"))
    return Table(_("Shelters offered by the communes"), head, rows, (False, False, False, True, True))


def _list_rows(records: Iterable[Equipment | Refuge], names: Sequence[str]) -> list[list[str]]:
    return [[each.town.name if name == "town" else format_value(each, name) for name in names] for each in records]


BUILDERS: dict[str, Callable[[Territory, QuerySet[Any]], Table]] = {
    Content.RISKS: _build_risks,
    Content.STAKES: _build_sites,
    Content.MEANS: _build_means,
    Content.REFUGES: _build_shelters,
}
