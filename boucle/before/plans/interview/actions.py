"""Save the answers to the plan questionnaire (the interview), and create the plan that they describe."""

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import actions
from boucle.before.plans.activation.actions import scenarios
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.enums import Hazard, WarningLevel
from boucle.before.plans.interview import imported, model_text
from boucle.before.plans.interview.draft import Draft, build_draft
from boucle.before.plans.interview.imported import ImportedPlan
from boucle.before.plans.law import checklists
from boucle.before.plans.leaflet.queries import MODEL_POINTS
from boucle.before.plans.models import Inject, Interview, Leaflet, Measure, Plan, Point, Scenario, Section, Trigger
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.enums import Content
from boucle.before.town.records.actions import editing as entries_editing
from boucle.before.town.records.sets import EntrySet
from boucle.before.town.review.queries import list_new_risks
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Template
from boucle.foundation.territories.actions import bump_revisions
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory

RETENTION = timedelta(days=90)


@transaction.atomic
def save_step(*, territory: Territory, user: User, step: str, data: dict[str, Any], is_paused: bool = False) -> None:
    accounts_rules.check_coordinate(user, territory.pk)
    interviews = Interview.objects.select_for_update()
    interview, _is_new = interviews.get_or_create(territory=territory, defaults={"updated_at": clock.now()})
    interview.answers = interview.answers | {step: data}
    interview.answers["paused"] = {"step": step} if is_paused else {}
    interview.updated_at = clock.now()
    interview.save()


def purge_abandoned() -> int:
    return Interview.objects.filter(updated_at__lt=clock.now() - RETENTION).delete()[0]


@transaction.atomic
def create_plans(*, territory: Territory, user: User) -> Plan:
    """Create, complete or update the plan of a finished interview, and draft the leaflet's text. Then delete it."""
    interview = Interview.objects.select_for_update().filter(territory=territory).first()
    if interview is None:
        raise NotAllowedError(_("This plan has already been created."))
    draft = build_draft(territory, interview.answers)
    plan = draft.imported.plan or _create_plan(draft, draft.country, user)
    if draft.imported.is_drafted:
        _update_plan(draft, user)
        _add_field_cards(draft, user)
    else:
        _add_model_sections(draft, plan, draft.country, user)
    if not model_text.writes_pics(territory):
        _draft_leaflet(draft)
    interview.delete()
    return plan


def _draft_leaflet(draft: Draft) -> None:
    """A leaflet that exists keeps its text, and gains the exposed areas that it lacks."""
    answers = draft.answers["risks"]
    points = [*MODEL_POINTS, *(["measures-prevention"] if answers.get("works") else [])]
    defaults = {"text": draft.country["leaflet"]["text"], "points": points}
    leaflet, _is_new = Leaflet.objects.get_or_create(town=draft.territory, defaults=defaults)
    if answers["local"] not in leaflet.exposed_areas:
        leaflet.exposed_areas = f"{leaflet.exposed_areas}\n\n{answers['local']}".strip()
        leaflet.save(update_fields=["exposed_areas"])
        bump_revisions(territory_ids=[draft.territory.pk])


@transaction.atomic
def add_official_risks(*, territory: Territory, user: User) -> None:
    """Record the national register's risks that the town lacks. A drafted plan also gets their tasks and alerts."""
    accounts_rules.check_coordinate(user, territory.pk)
    plan = imported.list_drafted_plans(territory).first()
    hazards = [risk.hazard for risk in list_new_risks(territory) if risk.hazard in model_text.list_hazard_codes()]
    answers = {"risks": {"plan": plan.slug if plan else "", "hazards": list(dict.fromkeys(hazards))}}
    _update_plan(build_draft(territory, answers), user)


def _update_plan(draft: Draft, user: User) -> None:
    """Add the new risks, and a scenario and an alert for each new hazard. The plan's text is left as it is."""
    _fill_list(draft, draft.imported.get_set(Content.RISKS), user)
    if (plan := draft.imported.plan) is None:
        return
    if messages := draft.imported.find_list(Content.MESSAGES):
        _fill_list(draft, SectionEntries(messages), user)
    planned = {Hazard.OTHER, *plan.scenarios.values_list("hazard", flat=True)}
    described = {section.hazard for section in draft.imported.sections}
    planned |= {code for code, each in draft.hazards.items() if code in described and "tasks" not in each}
    parent = next((each.parent for each in reversed(draft.imported.sections) if each.hazard and each.parent), None)
    own_ids = list(plan.sections.values_list("pk", flat=True))
    _add_scenarios(draft, plan, parent, [code for code in draft.hazards if code not in planned], user)
    plan.sections.exclude(pk__in=own_ids).update(is_model=True)


def _add_field_cards(draft: Draft, user: User) -> None:
    """Add the cards of the roles that are filled on the spot, which a plan of an earlier release lacks."""
    names = {each["name"] for each in draft.country.get("field_roles", {}).values()}
    rows = [row for row in draft.list_entries(Content.CARDS) if row["role"] in names]
    section = next((each for each in draft.imported.sections if each.content == Content.CARDS), None)
    if rows and section:
        drafts = list(map(entries_editing.EntryDraft, rows))
        entries_editing.add_entries(entry_set=SectionEntries(section), user=user, drafts=drafts)


def _create_plan(draft: Draft, model: dict[str, Any], user: User) -> Plan:
    """A PICS is shared with the group's communes, who read it and are called out with it."""
    inside = Territory.objects.filter(outward__outside=draft.territory, level=Level.COMMUNE)
    communes = inside.exclude(group_access=GroupAccess.NONE) if model_text.writes_pics(draft.territory) else ()
    fields = {name: model[name] for name in ("name", "introduction")}
    return actions.create_plan(territory=draft.territory, user=user, shared_with=communes, **fields)


def _add_model_sections(draft: Draft, plan: Plan, model: dict[str, Any], user: User) -> None:
    """Add the model plan's sections, scenarios and legal checklist to `plan`.

    If the plan already has a list of some type, such as shelters, new entries go into that list.
    """
    own_ids = list(plan.sections.values_list("pk", flat=True))
    existing = draft.imported if own_ids else ImportedPlan(draft.territory, {})
    regime = checklists.load_regimes()[model["regime"]]
    version = regime.find_version_in_force(clock.today()) or regime.versions[-1]
    actions.set_regime(plan=plan, user=user, code=regime.code, version=version.since)
    points = []
    for own in model["sections"]:
        spec = draft.shared["sections"].get(own.get("shared"), {}) | own
        own_list = existing.find_list(spec.get("content", ""))
        section = _add_section(plan, spec, user, existing.find_section(spec.get("topic", "")) or own_list, own_list)
        if own_ids and own is model["sections"][0] and section.parent_id is None:
            plan.sections.filter(pk=section.pk).update(position=0)  # the plan's purpose comes before imported chapters
        is_partial = spec.get("holds_hazards", False) and draft.has_risk_without_tasks
        points += [
            Point(section=section, regime=regime.code, code=code, is_partial=is_partial)
            for code in draft.list_points(spec)
        ]
        if "content" in spec:
            _fill_list(draft, SectionEntries(own_list or section), user)
        if spec.get("holds_hazards"):
            _add_scenarios(draft, plan, section, list(draft.hazards), user)
    Point.objects.bulk_create(points, ignore_conflicts=True)
    plan.sections.exclude(pk__in=own_ids).update(is_model=True)


def _add_section(
    plan: Plan, spec: dict[str, Any], user: User, chapter: Section | None, own_list: Section | None
) -> Section:
    """Add a model section, inside the imported `chapter` on the same subject if there is one."""
    fields: dict[str, Any] = {name: spec[name] for name in ("title", "text", "content", "phase") if name in spec}
    if chapter:
        fields |= {"parent": chapter, "title": spec["subtitle"]}
    if own_list:
        del fields["content"]
    return sections_actions.add_section(plan=plan, user=user, **fields)


def _fill_list(draft: Draft, entry_set: EntrySet, user: User) -> None:
    rows = draft.list_entries(entry_set.type.content)
    if isinstance(entry_set, SectionEntries) and entry_set.section.is_approved and not draft.imported.is_drafted:
        rows = [row | {"is_open": False} for row in rows]  # an imported list may already be published
    drafts = list(map(entries_editing.EntryDraft, rows))
    entries_editing.add_entries(entry_set=entry_set, user=user, drafts=drafts)


def _add_scenarios(draft: Draft, plan: Plan, parent: Section | None, codes: list[str], user: User) -> None:
    """Add a section per hazard. One with tasks also gets a scenario, which takes the steps of every action card."""
    card_steps = list(Measure.objects.filter(section__plan=plan, card__isnull=False))
    taken = set(plan.scenarios.values_list("name", flat=True))
    templates = {template.slug: template for template in Template.objects.all()}
    paragraphs = draft.shared["paragraphs"]
    for code in codes:
        hazard = draft.hazards[code]
        fields: dict[str, Any] = {"hazard": "" if code == Hazard.OTHER else code}
        text = "\n\n".join(f"**{label}.** {hazard[key]}" for key, label in paragraphs.items() if key in hazard)
        is_described = draft.imported.find_section(hazard.get("topic", ""))
        title = f"{hazard['name']}{model_text.get_colon()}actions" if is_described else hazard["name"]
        section = sections_actions.add_section(
            plan=plan, user=user, parent=parent, title=title, text=text, phase=parent.phase if parent else "", **fields
        )
        measures = Measure.objects.bulk_create(
            Measure(section=section, position=position, title=title, minutes=minutes, **draft.get_role(role))
            for position, (role, minutes, title) in enumerate(hazard.get("tasks", ()), start=1)
        )
        if hazard["name"] in taken or not measures:
            continue
        scenario = scenarios.create_scenario(
            plan=plan,
            user=user,
            name=hazard["name"],
            measures=[*card_steps, *measures],
            introduction=hazard["trigger"],
            template=templates.get(hazard.get("template")),
            **fields,
        )
        _add_injects_and_triggers(draft, scenario, hazard)


def _add_injects_and_triggers(draft: Draft, scenario: Scenario, hazard: dict[str, Any]) -> None:
    Inject.objects.bulk_create(
        Inject(scenario=scenario, minutes=minute, role=draft.get_role(role)["role"], title=title, expected=expected)
        for minute, role, title, expected in hazard["injects"]
    )
    Trigger.objects.bulk_create(
        Trigger(scenario=scenario, level=WarningLevel.ORANGE, phenomenon=each) for each in hazard.get("warnings", ())
    )
