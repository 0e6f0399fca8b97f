"""Read what the town and its plan already hold, so that the plan questionnaire does not ask for it again."""

import re
from collections.abc import Sequence
from functools import cached_property
from typing import Any

from django.db.models import QuerySet

from boucle.before.plans.entries import types
from boucle.before.plans.entries.presets import ACTIVE_STATES
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.interview import model_text
from boucle.before.plans.models import Attachment, Plan, Regime, Scenario, Section
from boucle.before.town.enums import Content
from boucle.before.town.findings import engine as findings_engine
from boucle.before.town.models import Role
from boucle.before.town.records.numbers import NATIONAL_PHONES, list_partner_lines
from boucle.before.town.records.queries import find_town_hall, select_records
from boucle.before.town.records.sets import EntrySet, TownEntries
from boucle.foundation.core.text import fold, tokenize
from boucle.foundation.territories.models import Territory

# Other names under which a directory lists each service.
SERVICE_ALIASES = {
    "authority": ("Sous-préfecture", "Préfet", "Gouverneur"),
    "rescue": ("SDIS", "Centre de secours", "Caserne"),
    "police": ("Gendarmerie", "Commissariat", "Police locale"),
    "neighbours": ("Communauté de communes", "Communauté d’agglomération", "Métropole"),
    "water": ("Veolia", "Saur", "Suez", "SWDE", "Vivaqua", "Syndicat des eaux"),
    "power": ("Enedis", "ERDF", "ORES", "RESA", "Sibelga"),
    "information": (),
}
SERVICE_KEYS = {"police": "police", "fire": "rescue", "prefecture": "authority"}  # by kind of public finding


def list_plans(territory: Territory) -> QuerySet[Plan]:
    """Return the imported plans that the interview can complete, newest first.

    Such a plan has an attached document, has no model text yet, and follows no other legal checklist.
    """
    if territory.country not in model_text.COUNTRIES:
        return Plan.objects.none()
    other_regimes = Regime.objects.exclude(code=model_text.load_model(territory)["regime"])
    return (
        Plan.objects.filter(territory=territory, pk__in=Attachment.objects.exclude(plan=None).values("plan"))
        .exclude(pk__in=Section.objects.filter(is_model=True).values("plan"))
        .exclude(pk__in=other_regimes.values("plan"))
        .order_by("-pk")
    )


def list_drafted_plans(territory: Territory) -> QuerySet[Plan]:
    """Return the plans that the interview has already written or completed, newest first."""
    if territory.country not in model_text.COUNTRIES:
        return Plan.objects.none()
    return (
        Plan.objects.filter(territory=territory, regimes__code=model_text.load_model(territory)["regime"])
        .filter(pk__in=Section.objects.filter(is_model=True).values("plan"))
        .filter(pk__in=Scenario.objects.values("plan"))
        .order_by("-pk")
    )


def _list_stems(text: str) -> list[str]:
    return [word.removesuffix("s") for word in tokenize(text)]


def is_named(name: str, label: str) -> bool:
    """Return whether `name` starts with the first item of `label`, ignoring case, accents and plurals.

    The first item ends at “ et ”, “ ou ” or a bracket. So the name “Lit de camp” matches the label “Lits de camp et
    draps”.
    """
    stems = _list_stems(re.split(r" \(| et | ou ", label)[0])
    return _list_stems(name)[: len(stems)] == stems


def is_role(function: str, name: str) -> bool:
    """“Maire de Bron” may be another town's mayor, so only a remark in brackets may follow the role's name."""
    return is_named(function, name) and is_named(name, function)


class ImportedPlan:
    """The town's records, and the existing plan that the user chose to complete or update, if any."""

    def __init__(self, territory: Territory, answers: dict[str, Any]) -> None:
        slug = answers.get("risks", {}).get("plan")
        self.territory = territory
        self.plan = None
        self.is_drafted = False
        if slug:
            drafted = list_drafted_plans(territory).filter(slug=slug).first()
            self.plan = drafted or list_plans(territory).filter(slug=slug).first()
            self.is_drafted = bool(drafted)
        self.country = model_text.load_model(territory)

    def list_entries(self, content: str) -> Sequence[Any]:
        type_ = types.BY_CONTENT[content]
        if content in types.RELATIONS:
            records: QuerySet[Any] = select_records(type_.model, self.territory)
            return list(records.select_related("contact") if type_.has_contact else records)
        return list(type_.objects.filter(section__in=self.sections))

    def get_set(self, content: str) -> EntrySet:
        section = self.find_list(content)
        return SectionEntries(section) if section else TownEntries(self.territory, types.BY_CONTENT[content])

    def get_team_set(self) -> EntrySet:
        """A call order belongs to one list, so new roles join the mayor's."""
        mayor = self.find_role("director")
        section = mayor.sections.filter(pk__in=[each.pk for each in self.sections]).first() if mayor else None
        return SectionEntries(section) if section else self.get_set(Content.DIRECTORY)

    def find_list(self, content: str) -> Section | None:
        """Return the plan's section to which new entries of this type are added, or None.

        For a directory, a section that already has service numbers is preferred.
        """
        lists = [each for each in self.sections if content != Content.CARDS and each.content == content]
        with_services = (each for each in lists if each.persons.filter(rank=None).exclude(public_phone="").exists())
        return next(with_services, None) or next(iter(lists), None)

    @cached_property
    def sections(self) -> list[Section]:
        """The plan's active sections, top-level sections first."""
        if self.plan is None:
            return []
        own = self.plan.sections.filter(contribution__state__in=ACTIVE_STATES).select_related("contribution")
        return sorted(own, key=lambda section: (section.parent_id is not None, section.position))

    def find_section(self, topic: str) -> Section | None:
        """Return the first section whose title, without accents or case, matches the regular expression."""
        return next((each for each in self.sections if topic and re.search(topic, fold(str(each)))), None)

    @cached_property
    def directory(self) -> Sequence[Role]:
        return self.list_entries(Content.DIRECTORY)

    def find_role(self, key: str) -> Role | None:
        if key == "deputy":
            mayor = self.find_role("director")
            return next((each for each in self.directory if mayor and each.stands_in_for_id == mayor.pk), None)
        name = model_text.list_roles(self.country)[key]["name"]
        return next(
            (each for each in self.directory if not each.stands_in_for_id and is_role(each.function, name)), None
        )

    def list_services(self) -> dict[str, str]:
        """Return {key: label} for the services whose number the town is asked for. A group gives its own."""
        services = dict(self.country["services"])
        if self.territory.country == "FR" and list_partner_lines(self.territory):
            services.pop("neighbours", None)
        return services

    def find_service(self, key: str) -> Role | None:
        """Return the first row of the directory that gives a number for this service of the model plan."""
        if key == "hall":  # many people work there, but only its own number may be printed for residents
            return find_town_hall(self.territory)
        aliases = (self.country["services"][key], *SERVICE_ALIASES[key])
        for row in self.directory:
            is_reachable = row.public_phone or (row.contact and row.contact.phone)
            if not is_reachable or row.public_phone in NATIONAL_PHONES:
                continue
            has_alias = any(is_named(name, alias) for name in (row.function, row.organisation) for alias in aliases)
            if has_alias or SERVICE_KEYS.get(findings_engine.find_service(row.function)) == key:
                return row
        return None
