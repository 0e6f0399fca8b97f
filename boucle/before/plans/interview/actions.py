"""Save an interview's answers, and create the plan that they describe."""

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import actions
from boucle.before.plans.activation.actions import scenarios
from boucle.before.plans.entries import actions as entries_actions
from boucle.before.plans.entries import types
from boucle.before.plans.enums import Content, Hazard, WarningLevel
from boucle.before.plans.interview.draft import Draft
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
def save_step(*, territory: Territory, user: User, step: str, data: dict[str, Any]) -> None:
    accounts_rules.check_coordinate(user, territory.pk)
    interviews = Interview.objects.select_for_update()
    interview, _is_new = interviews.get_or_create(territory=territory, defaults={"updated_at": clock.now()})
    interview.answers[step], interview.updated_at = data, clock.now()
    interview.save()


def purge_abandoned() -> int:
    return Interview.objects.filter(updated_at__lt=clock.now() - RETENTION).delete()[0]


@transaction.atomic
def create_plans(*, territory: Territory, user: User) -> Plan:
    """Create the private draft plan (and, in France, its DICRIM) from a complete interview, which is deleted."""
    interview = Interview.objects.select_for_update().filter(territory=territory).first()
    if interview is None:
        raise NotAllowedError(_("This plan has already been created."))
    draft = Draft(territory, interview.answers)
    plan = _create_plan(draft, draft.country, user)
    if "leaflet" in draft.country:
        _create_plan(draft, draft.country["leaflet"], user)
    interview.delete()
    return plan


def _create_plan(draft: Draft, model: dict[str, Any], user: User) -> Plan:
    plan = actions.create_plan(
        territory=draft.territory, user=user, name=model["name"], introduction=model["introduction"]
    )
    regime = checklists.load_regimes()[model["regime"]]
    version = regime.find_version_in_force(clock.today()) or regime.versions[-1]
    actions.set_regime(plan=plan, user=user, code=regime.code, version=version.since)
    points = []
    for own in model["sections"]:
        spec = draft.shared["sections"].get(own.get("shared"), {}) | own
        fields = {name: spec[name] for name in ("title", "text", "content", "phase") if name in spec}
        section = sections_actions.add_section(plan=plan, user=user, **fields)
        is_partial = spec.get("holds_hazards", False) and draft.has_risk_without_tasks
        points += [
            Point(section=section, regime=regime.code, code=code, is_partial=is_partial)
            for code in spec.get("points", ())
        ]
        if section.content != Content.TEXT:
            _fill_list(draft, section, user)
        if spec.get("holds_hazards"):
            _add_scenarios(draft, section, user)
    Point.objects.bulk_create(points)
    plan.sections.update(is_model=True)
    return plan


def _fill_list(draft: Draft, section: Section, user: User) -> None:
    drafts = [
        entries_actions.EntryDraft(
            {name: value for name, value in row.items() if name != "contact"}, ContactDetails(**row.get("contact", {}))
        )
        for row in draft.list_entries(section.content)
    ]
    model = types.BY_CONTENT[section.content].model
    entries = entries_actions.add_entries(section=section, user=user, model=model, drafts=drafts)
    if model is Person:
        deputy, mayor = draft.country["terms"]["deputy"], draft.get_role("director")["role"]
        entries_actions.link_deputies(section, {entry.pk: mayor for entry in entries if str(entry) == deputy})


def _add_scenarios(draft: Draft, parent: Section, user: User) -> None:
    """Add a section and a scenario per hazard. Each scenario also takes the steps of every action card."""
    plan = parent.plan
    card_steps = list(Measure.objects.filter(section__plan=plan, card__isnull=False))
    templates = {template.slug: template for template in Template.objects.all()}
    for code, hazard in draft.hazards.items():
        fields: dict[str, Any] = {"hazard": "" if code == Hazard.OTHER else code}
        text = f"**Déclenchement.** {hazard['trigger']}"
        text += f"\n\n**Consignes à la population.** {hazard['advice']}" if "advice" in hazard else ""
        section = sections_actions.add_section(
            plan=plan, user=user, parent=parent, title=hazard["name"], text=text, phase=parent.phase, **fields
        )
        measures = Measure.objects.bulk_create(
            Measure(section=section, position=position, title=title, minutes=minutes, **draft.get_role(role))
            for position, (role, minutes, title) in enumerate(hazard["tasks"], start=1)
        )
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
