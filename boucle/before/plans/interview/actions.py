"""Save the answers to the plan questionnaire (the interview), and create the plan that they describe."""

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import actions
from boucle.before.plans.activation.actions import scenarios
from boucle.before.plans.entries import queries as entries_queries
from boucle.before.plans.entries import types
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.enums import Hazard, WarningLevel
from boucle.before.plans.interview import imported, model_text, queries
from boucle.before.plans.interview.draft import Draft, build_draft
from boucle.before.plans.interview.imported import ImportedPlan
from boucle.before.plans.law import checklists
from boucle.before.plans.models import Inject, Interview, Measure, Plan, Point, Scenario, Section, Trigger
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.plans.team.actions import defer_phone_copies
from boucle.before.town.enums import Content, EntryVerb
from boucle.before.town.importing.directory_import import get_details
from boucle.before.town.models import Entry, Person
from boucle.before.town.records.actions import editing as entries_editing
from boucle.before.town.records.sets import EntrySet, TownEntries
from boucle.before.town.review.queries import list_new_risks
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Template
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory

RETENTION = timedelta(days=90)
HAZARD_PARAGRAPHS = {"trigger": "Déclenchement", "advice": "Consignes à la population"}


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
@defer_phone_copies()
def create_plans(*, territory: Territory, user: User) -> Plan:
    """Save a finished interview in the town's records, and create, complete or update its plan. Then delete it.

    For a French commune, also create the DICRIM, the risk leaflet for residents, unless there is one.
    """
    interview = Interview.objects.select_for_update().filter(territory=territory).first()
    if interview is None:
        raise NotAllowedError(_("This plan has already been created."))
    draft = build_draft(territory, queries.rekey_people(territory, interview.answers))
    plan = draft.imported.plan or _create_plan(draft, draft.country, user)
    if draft.imported.is_drafted:
        _update_plan(draft, user, (Content.RISKS, Content.STAKES, Content.DIRECTORY, Content.MEANS, Content.REFUGES))
    else:
        _add_model_sections(draft, plan, draft.country, user)
    _save_team(draft, plan, user)
    model = draft.country.get("leaflet")
    if model and not Plan.objects.filter(territory=territory, regimes__code=model["regime"]).exists():
        _add_model_sections(draft, _create_plan(draft, model, user), model, user, is_leaflet=True)
    interview.delete()
    return plan


@transaction.atomic
def add_official_risks(*, territory: Territory, user: User) -> None:
    """Record the national register's risks that the town lacks. A drafted plan also gets their tasks and alerts."""
    accounts_rules.check_coordinate(user, territory.pk)
    plan = imported.list_drafted_plans(territory).first()
    hazards = [risk.hazard for risk in list_new_risks(territory) if risk.hazard in model_text.list_hazard_codes()]
    answers = {"risks": {"plan": plan.slug if plan else "", "hazards": list(dict.fromkeys(hazards))}}
    _update_plan(build_draft(territory, answers), user, (Content.RISKS,))


def replace_blank_services(
    *, entries: list[Entry], verb: EntryVerb, user: User | None, entry_set: EntrySet | None = None, **kwargs: Any
) -> None:
    """A service's number that arrives under another name replaces the empty row that the questionnaire left for it."""
    has_number = any(isinstance(each, Person) and each.public_phone for each in entries)
    if verb != EntryVerb.ADDED or not has_number or user is None or entry_set is None:
        return
    if entry_set.town.country not in model_text.COUNTRIES:
        return
    records = ImportedPlan(entry_set.town, {})
    keys = {label: key for key, label in records.country["services"].items()}
    for row in records.directory:
        is_blank = row.function in keys and row.version == 1 and not (row.public_phone or row.contact_id)
        if is_blank and (successor := records.find_service(keys[row.function])) in entries:
            entries_editing.remove_entry(entry_set=entry_set, entry=row, user=user, successor=successor)


def _update_plan(draft: Draft, user: User, contents: tuple[Content, ...]) -> None:
    """Add the new records, and a scenario and an alert for each new hazard. The plan's text is left as it is."""
    for content in contents:
        section = draft.imported.find_list(content)
        town_entries = TownEntries(draft.territory, types.BY_CONTENT[content])
        _fill_list(draft, SectionEntries(section) if section else town_entries, user)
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


def _create_plan(draft: Draft, model: dict[str, Any], user: User) -> Plan:
    """A PICS is shared with the group's communes, who read it and are called out with it."""
    inside = Territory.objects.filter(outward__outside=draft.territory, level=Level.COMMUNE)
    communes = inside.exclude(group_access=GroupAccess.NONE) if model_text.writes_pics(draft.territory) else ()
    fields = {name: model[name] for name in ("name", "introduction")}
    return actions.create_plan(territory=draft.territory, user=user, shared_with=communes, **fields)


def _add_model_sections(
    draft: Draft, plan: Plan, model: dict[str, Any], user: User, *, is_leaflet: bool = False
) -> None:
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
            for code in spec.get("points", ())
        ]
        if "content" in spec and not (is_leaflet and spec["content"] in types.RELATIONS):  # it shows the town's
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
    drafts = [
        entries_editing.EntryDraft(
            {name: value for name, value in row.items() if name != "contact"}, ContactDetails(**row.get("contact", {}))
        )
        for row in rows
    ]
    entries_editing.add_entries(entry_set=entry_set, user=user, drafts=drafts)


def _save_team(draft: Draft, plan: Plan, user: User) -> None:
    """Correct the town's contacts, then give each role its holder."""
    mayor = draft.imported.find_role("director")
    lists = entries_queries.select_active_sections(plan).filter(content=Content.DIRECTORY).order_by("pk")
    section = lists.filter(persons=mayor.pk if mayor else 0).first() or lists.first()
    directory = SectionEntries(section) if section else TownEntries(draft.territory, types.BY_MODEL[Person])
    team = _correct_contacts(draft, directory, user)
    for key, fields in draft.list_roles().items():
        contact = team[fields.pop("holder")]
        saved: Any = draft.imported.find_role(key)
        if key == "deputy" and mayor:
            fields["stands_in_for"] = mayor
            if not saved and not draft.imported.is_drafted and (saved := _find_own_entry(draft, contact.name)):
                fields |= {"function": saved.function, "rank": None}
        if saved:
            changed = {} if draft.imported.is_drafted else fields  # staff may have changed the call order since
            saved = entries_editing.update_entry(
                entry_set=directory, entry=saved, user=user, fields=changed, contact=contact
            )
        else:
            saved = entries_editing.add_entry(entry_set=directory, user=user, fields=fields, contact=contact)
        mayor = saved if key == "director" else mayor
    _keep_spare_people(draft, directory, team, user)


@site_language()
def _keep_spare_people(draft: Draft, directory: EntrySet, team: dict[str, ContactDetails], user: User) -> None:
    """Somebody who was typed in but given no role is still a contact."""
    spare = (
        key for key in team if key.startswith(queries.PERSON_PREFIX) and key not in draft.answers["roles"].values()
    )
    drafts = [entries_editing.EntryDraft({"function": _("Member of the crisis team")}, team[key]) for key in spare]
    entries_editing.add_entries(entry_set=directory, user=user, drafts=drafts)


def _correct_contacts(draft: Draft, directory: EntrySet, user: User) -> dict[str, ContactDetails]:
    """Save the numbers and addresses that were typed, and return the details of each member of the team."""
    team = {key: ContactDetails(**person) for key, person in draft.team.items()}
    typed = draft.answers.get("team", {})
    for entry in draft.imported.directory:
        if phone := draft.services.get(entry.function):
            entries_editing.update_entry(entry_set=directory, entry=entry, user=user, fields={"public_phone": phone})
        if entry.contact and (key := queries.find_person_key(draft.team, entry.contact.name)):
            phone, email = (
                typed.get(f"{key}_{part}") or getattr(entry.contact, part) or draft.team[key][part]
                for part in ("phone", "email")
            )
            team[key] = ContactDetails(name=draft.team[key]["name"], phone=phone, email=email)
            if team[key] != get_details(entry):
                entries_editing.update_entry(entry_set=directory, entry=entry, user=user, fields={}, contact=team[key])
    return team


def _find_own_entry(draft: Draft, name: str) -> Person | None:
    """Find the directory entry that has this name, unless it holds a crisis role or is already a deputy's."""
    roles = {draft.imported.find_role(key) for key in draft.country["roles"]}
    free = (each for each in draft.imported.directory if each not in roles and not each.stands_in_for_id)
    own = (each for each in free if each.contact and each.contact.name == name)
    return next(own, None)


def _add_scenarios(draft: Draft, plan: Plan, parent: Section | None, codes: list[str], user: User) -> None:
    """Add a section per hazard. One with tasks also gets a scenario, which takes the steps of every action card."""
    card_steps = list(Measure.objects.filter(section__plan=plan, card__isnull=False))
    taken = set(plan.scenarios.values_list("name", flat=True))
    templates = {template.slug: template for template in Template.objects.all()}
    paragraphs = draft.country.get("paragraphs", HAZARD_PARAGRAPHS)
    for code in codes:
        hazard = draft.hazards[code]
        fields: dict[str, Any] = {"hazard": "" if code == Hazard.OTHER else code}
        text = "\n\n".join(f"**{label}.** {hazard[key]}" for key, label in paragraphs.items() if key in hazard)
        is_described = draft.imported.find_section(hazard.get("topic", ""))
        title = f"{hazard['name']} : actions" if is_described else hazard["name"]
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
