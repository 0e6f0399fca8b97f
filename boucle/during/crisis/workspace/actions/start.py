"""The one way to start a crisis: its situation, the plan's tasks, the call-out, and the directory's themes."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from typing import Any
from uuid import UUID

from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import rules as plans_rules
from boucle.before.plans.activation import instructions
from boucle.before.plans.activation.actions import activations
from boucle.before.plans.entries import types
from boucle.before.plans.interview import model_text
from boucle.before.plans.models import Activation, Scenario
from boucle.before.town.enums import Content
from boucle.before.town.records import queries as records_queries
from boucle.before.town.records.actions import editing
from boucle.before.town.records.sets import TownEntries
from boucle.commons.moderation.actions import situation as moderation_situation
from boucle.commons.moderation.actions.situation import Invitee
from boucle.during.crisis.workspace import queries
from boucle.during.mutual_aid.policy.actions import set_help_phone
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import PUBLIC_NATURES, Nature
from boucle.foundation.situations.models import Situation, Template
from boucle.foundation.situations.queries import SituationFields
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

END_REVIEW_DELAY = timedelta(days=7)


class SameCrisisError(Exception):
    def __init__(self, situation: Situation, scenario: Scenario | None) -> None:
        super().__init__(situation.pk)
        self.situation = situation
        self.scenario = scenario  # if it can join that crisis


@dataclass(frozen=True)
class CrisisDraft:
    name: str
    nature: Nature
    form_key: UUID | None = None
    scenario: Scenario | None = None  # by default, the plan's for the hazard
    template: Template | None = None  # gives the public texts and themes; by default the scenario's, or the hazard's
    hazard: str = ""  # if the scenario has none
    communes: Sequence[Territory] = ()  # empty: the whole territory
    starts_at: datetime | None = None
    phone: str = ""  # to publish as the town's number
    distinct_from: int | None = None  # id of a similar situation that the user says is a different crisis
    guests: Sequence[Invitee] = ()  # referents to invite
    plays_alone: bool = True  # an exercise's injects play automatically
    fields: SituationFields = field(default_factory=SituationFields)  # they replace the template's


@transaction.atomic
def start_crisis(*, territory: Territory, user: User, draft: CrisisDraft, checks_same: bool = True) -> Situation:
    """Open a situation with its tasks, call-out, themes and referents. Idempotent on the draft's `form_key`.

    Raises SameCrisisError if the same crisis seems to be running already, unless `checks_same` is false.
    """
    draft = complete_draft(territory, draft)
    place = draft.scenario.plan.territory if draft.scenario else territory
    # Lock the surrounding territories, so that two people cannot start overlapping crises at the same moment.
    around = Territory.objects.filter(pk__in=territories_queries.list_ancestor_ids(place.pk))
    list(around.order_by("pk").select_for_update(no_key=True).values_list("pk"))
    if replay := form_keys.find_replay(Situation, draft.form_key):
        return replay
    same = queries.find_same_crisis(place, draft.nature, draft.scenario, draft.hazard) if checks_same else None
    if same is not None and same.pk != draft.distinct_from and can_join(user, same):
        raise SameCrisisError(same, draft.scenario if can_take_scenario(same, draft.scenario) else None)
    situation = _open_situation(place, user, draft)
    if draft.phone:
        set_help_phone(territory=place, phone=draft.phone)
        _record_town_hall(place, user, draft.phone)
    situation.communes.set(each for each in draft.communes if territories_queries.is_within(each.pk, place.pk))
    start = draft.starts_at or clock.now()
    activations.activate_cell(
        situation=situation, scenario=draft.scenario, user=user, start=start, plays_alone=draft.plays_alone
    )
    moderation_situation.notify_referents(situation=situation, by=user)
    return situation


def start_scenario(
    *, scenario: Scenario, user: User, end_review_on: date, plays_alone: bool = False, **answers: Any
) -> Activation:
    """Start a scenario whatever else is running. `answers` are fields of `CrisisDraft`."""
    plans_rules.check_manage(scenario.plan, user)
    draft = CrisisDraft(scenario=scenario, plays_alone=plays_alone, fields={"end_review_on": end_review_on}, **answers)
    return start_crisis(territory=scenario.plan.territory, user=user, draft=draft, checks_same=False).activation


@transaction.atomic
def join_crisis(*, situation: Situation, user: User, draft: CrisisDraft) -> Situation:
    """Bring a draft's scenario and referents into a running crisis, instead of starting a second one."""
    draft = complete_draft(situation.territory, draft)
    if draft.scenario is None or draft.scenario.plan.territory_id != situation.territory_id:
        raise NotAllowedError(_("This scenario belongs to another territory’s plan."))
    activations.join_scenario(situation=situation, scenario=draft.scenario, user=user, plays_alone=draft.plays_alone)
    moderation_situation.invite_referents(territory=situation.territory, by=user, guests=draft.guests)
    return situation


def complete_draft(territory: Territory, draft: CrisisDraft) -> CrisisDraft:
    """Add what the hazard has, whichever of its scenario, its template or its name was chosen."""
    scenario = draft.scenario
    template = (scenario and scenario.template) or draft.template
    hazard = (scenario and scenario.hazard) or draft.hazard or (template.content.get("hazard", "") if template else "")
    if scenario is None and hazard and draft.nature != Nature.PLANNED:
        scenario = queries.find_scenario(territory, hazard)
    if template is None and hazard:
        template = (scenario and scenario.template) or situations_queries.find_hazard_template(hazard)
    return replace(draft, scenario=scenario, template=template, hazard=hazard)


def can_take_scenario(situation: Situation, scenario: Scenario | None) -> bool:
    if scenario is None or scenario.plan.territory_id != situation.territory_id:
        return False
    return not Activation.objects.filter(situation=situation).exclude(scenario=None, ended_at=None).exists()


def _open_situation(place: Territory, user: User, draft: CrisisDraft) -> Situation:
    template = draft.template
    lines = instructions.list_first_instructions(
        territory=place, template=template, hazard=draft.hazard, name=draft.name
    )
    fields: SituationFields = {
        "name": draft.name,
        "nature": draft.nature,
        "hazard": draft.hazard,
        "instructions": lines,
    }
    if template is None:
        fields["end_review_on"] = clock.today() + END_REVIEW_DELAY
    fields |= draft.fields
    situation = moderation_situation.activate(
        territory=place, by=user, template=template, form_key=draft.form_key, guests=draft.guests, **fields
    )
    if template and draft.nature in PUBLIC_NATURES:
        for key in template.content.get("tools", ()):
            territories_actions.switch_tool(territory=place, key=key, is_on=True)
    return situation


def _record_town_hall(town: Territory, user: User, phone: str) -> None:
    """Give the plan and the leaflet the number too. A refusal must not stop the crisis from starting."""
    if town.level != Level.COMMUNE or records_queries.find_town_hall(town):
        return
    directory = TownEntries(town, types.BY_CONTENT[Content.DIRECTORY])
    name = model_text.load(town.country.lower())["services"]["hall"]
    with suppress(PermissionDenied, NotAllowedError, ValidationError), transaction.atomic():
        if blank := directory.select().filter(function=name).first():
            editing.update_entry(entry_set=directory, entry=blank, user=user, fields={"public_phone": phone})
        else:
            editing.add_entry(entry_set=directory, user=user, fields={"function": name, "public_phone": phone})


def can_join(user: User, situation: Situation) -> bool:
    """A village's staff cannot enter their group's room, so they need one of their own."""
    return accounts_rules.can(user, Right.SEE, territory_id=situation.territory_id, theme_id=None)
