"""Save the answers to the plan questionnaire (the interview), and create the plan that they describe."""

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import actions
from boucle.before.plans.activation.actions import scenarios
from boucle.before.plans.entries import types
from boucle.before.plans.entries.actions import contacts as entries_contacts
from boucle.before.plans.entries.actions import editing as entries_editing
from boucle.before.plans.entries.actions.leaflet_copies import SHELTER_FIELDS
from boucle.before.plans.enums import Content, Hazard, WarningLevel
from boucle.before.plans.interview import queries
from boucle.before.plans.interview.draft import Draft
from boucle.before.plans.interview.imported import ImportedPlan
from boucle.before.plans.law import checklists
from boucle.before.plans.models import Inject, Interview, Measure, Person, Plan, Point, Scenario, Section, Trigger
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Template
from boucle.foundation.territories.models import Territory

RETENTION = timedelta(days=90)


@transaction.atomic
def save_step(*, territory: Territory, user: User, step: str, data: dict[str, Any], is_paused: bool = False) -> None:
    accounts_rules.check_coordinate(user, territory.pk)
    interviews = Interview.objects.select_for_update()
    interview, _is_new = interviews.get_or_create(territory=territory, defaults={"updated_at": clock.now()})
    interview.answers = queries.rekey_people(territory, interview.answers) | {step: data}
    interview.answers["paused"] = {"step": step} if is_paused else {}
    interview.updated_at = clock.now()
    if step in ("team", "roles"):
        interview.answers["people"] = queries.list_team(territory, interview.answers)
    interview.save()


def purge_abandoned() -> int:
    return Interview.objects.filter(updated_at__lt=clock.now() - RETENTION).delete()[0]


@transaction.atomic
def create_plans(*, territory: Territory, user: User) -> Plan:
    """Create the plan from a finished interview, or complete the imported plan, then delete the interview.

    In France, also create the DICRIM, the risk leaflet for residents.
    """
    interview = Interview.objects.select_for_update().filter(territory=territory).first()
    if interview is None:
        raise NotAllowedError(_("This plan has already been created."))
    draft = Draft(territory, queries.rekey_people(territory, interview.answers))
    plan = draft.imported.plan or _create_plan(draft, draft.country, user)
    _add_model_sections(draft, plan, draft.country, user)
    if draft.imported.directory:
        _update_imported_directory(draft, user)
    if model := draft.country.get("leaflet"):
        _add_model_sections(draft, _create_plan(draft, model, user), model, user)
    interview.delete()
    return plan


def _create_plan(draft: Draft, model: dict[str, Any], user: User) -> Plan:
    return actions.create_plan(
        territory=draft.territory, user=user, name=model["name"], introduction=model["introduction"]
    )


def _add_model_sections(draft: Draft, plan: Plan, model: dict[str, Any], user: User) -> None:
    """Add the model plan's sections, scenarios and legal checklist to `plan`.

    If the plan already has a list of some type, such as shelters, new entries go into that list.
    """
    own_ids = list(plan.sections.values_list("pk", flat=True))
    imported = draft.imported if own_ids else ImportedPlan(draft.territory, {})
    regime = checklists.load_regimes()[model["regime"]]
    version = regime.find_version_in_force(clock.today()) or regime.versions[-1]
    actions.set_regime(plan=plan, user=user, code=regime.code, version=version.since)
    points = []
    for own in model["sections"]:
        spec = draft.shared["sections"].get(own.get("shared"), {}) | own
        own_list = imported.find_list(spec.get("content", ""))
        section = _add_section(plan, spec, user, imported.find_section(spec.get("topic", "")) or own_list, own_list)
        if own_ids and own is model["sections"][0] and section.parent_id is None:
            plan.sections.filter(pk=section.pk).update(position=0)  # the plan's purpose comes before imported chapters
        is_partial = spec.get("holds_hazards", False) and draft.has_risk_without_tasks
        points += [
            Point(section=section, regime=regime.code, code=code, is_partial=is_partial)
            for code in spec.get("points", ())
        ]
        if "content" in spec:
            _fill_list(draft, own_list or section, user)
        if spec.get("holds_hazards"):
            _add_scenarios(draft, section, user)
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


def _fill_list(draft: Draft, section: Section, user: User) -> None:
    rows = draft.list_entries(section.content)
    if section.plan == draft.imported.plan and section.is_approved:
        rows = [row | {"is_open": False} for row in rows]  # the list may already be published
    if section.content == Content.REFUGES and section.plan != draft.imported.plan:
        shelters = draft.imported.list_entries(Content.REFUGES)
        rows = [{name: getattr(each, name) for name in SHELTER_FIELDS} for each in shelters] + rows
    drafts = [
        entries_editing.EntryDraft(
            {name: value for name, value in row.items() if name != "contact"}, ContactDetails(**row.get("contact", {}))
        )
        for row in rows
    ]
    model = types.BY_CONTENT[section.content].model
    entries = entries_editing.add_entries(section=section, user=user, model=model, drafts=drafts)
    if model is Person:
        deputy, mayor = draft.country["terms"]["deputy"], draft.get_role("director")["role"]
        entries_contacts.link_deputies(section, {entry.pk: mayor for entry in entries if str(entry) == deputy})


def _update_imported_directory(draft: Draft, user: User) -> None:
    """Save the team's contact details in the imported directory, and create or update one entry per role."""
    for entry in draft.imported.directory:
        if entry.contact and (key := queries.find_person_key(draft.team, entry.contact.name)):
            entries_editing.update_entry(entry=entry, user=user, fields={}, contact=ContactDetails(**draft.team[key]))
    section, mayor = draft.imported.directory[0].section, None
    for key, fields in draft.list_roles().items():
        contact = ContactDetails(**fields.pop("contact"))
        saved: Any = draft.imported.find_role(key)
        if key == "deputy" and mayor:
            section, fields["stands_in_for"] = mayor.section, mayor
            if not saved and (saved := _find_own_entry(draft, contact.name)):
                fields |= {"function": saved.function, "rank": None}
        if saved:
            saved = entries_editing.update_entry(entry=saved, user=user, fields=fields, contact=contact)
        else:
            saved = entries_editing.add_entry(section=section, user=user, model=Person, fields=fields, contact=contact)
        mayor = saved if key == "director" else mayor


def _find_own_entry(draft: Draft, name: str) -> Person | None:
    """Find the imported directory entry that has this name, in the section that lists the mayor.

    Entries that already hold a crisis role or are somebody's deputy are skipped.
    """
    roles = {draft.imported.find_role(key) for key in draft.country["roles"]}
    mayor = draft.imported.find_role("director") or draft.imported.directory[0]
    free = (each for each in draft.imported.directory if each not in roles and not each.stands_in_for_id)
    own = (each for each in free if each.contact and each.contact.name == name and each.section_id == mayor.section_id)
    return next(own, None)


def _add_scenarios(draft: Draft, parent: Section, user: User) -> None:
    """Add a section and a scenario per hazard. Each scenario also takes the steps of every action card."""
    plan = parent.plan
    card_steps = list(Measure.objects.filter(section__plan=plan, card__isnull=False))
    taken = set(plan.scenarios.values_list("name", flat=True))
    templates = {template.slug: template for template in Template.objects.all()}
    for code, hazard in draft.hazards.items():
        fields: dict[str, Any] = {"hazard": "" if code == Hazard.OTHER else hazard.get("code", code)}
        text = f"**Déclenchement.** {hazard['trigger']}"
        text += f"\n\n**Consignes à la population.** {hazard['advice']}" if "advice" in hazard else ""
        is_described = draft.imported.find_section(hazard.get("topic", ""))
        title = f"{hazard['name']} : actions" if is_described else hazard["name"]
        section = sections_actions.add_section(
            plan=plan, user=user, parent=parent, title=title, text=text, phase=parent.phase, **fields
        )
        measures = Measure.objects.bulk_create(
            Measure(section=section, position=position, title=title, minutes=minutes, **draft.get_role(role))
            for position, (role, minutes, title) in enumerate(hazard["tasks"], start=1)
        )
        if hazard["name"] in taken:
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
