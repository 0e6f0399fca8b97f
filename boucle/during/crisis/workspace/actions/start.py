"""Start a crisis in one transaction: create its situation, room and tasks, and call in the crisis team."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from uuid import UUID

from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction

from boucle.before.plans.activation import instructions
from boucle.before.plans.activation.actions import activations
from boucle.before.plans.entries import types
from boucle.before.plans.interview import model_text
from boucle.before.plans.models import Scenario
from boucle.before.town.enums import Content
from boucle.before.town.records import queries as records_queries
from boucle.before.town.records.actions import editing
from boucle.before.town.records.sets import TownEntries
from boucle.commons.moderation.actions import situation as moderation_situation
from boucle.during.crisis.workspace import queries
from boucle.during.mutual_aid.policy.actions import set_help_phone
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation, Template
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

END_REVIEW_DELAY = timedelta(days=7)


class SameCrisisError(Exception):
    def __init__(self, situation: Situation) -> None:
        super().__init__(situation.pk)
        self.situation = situation


@dataclass(frozen=True)
class CrisisDraft:
    name: str
    nature: Nature
    form_key: UUID
    scenario: Scenario | None = None
    template: Template | None = None  # gives the public texts, if the scenario has no template
    hazard: str = ""  # if the scenario has none
    communes: Sequence[Territory] = ()  # empty: the whole territory
    starts_at: datetime | None = None
    phone: str = ""  # to publish as the town's number
    distinct_from: int | None = None  # id of a similar situation that the user says is a different crisis


@transaction.atomic
def start_crisis(*, territory: Territory, user: User, draft: CrisisDraft) -> Situation:
    """Open a situation for a new crisis. Idempotent on the draft's `form_key`.

    Raises SameCrisisError if another user seems to have started the same crisis.
    """
    place = draft.scenario.plan.territory if draft.scenario else territory
    # Lock the surrounding territories, so that two people cannot start overlapping crises at the same moment.
    around = Territory.objects.filter(pk__in=territories_queries.list_ancestor_ids(place.pk))
    list(around.order_by("pk").select_for_update(no_key=True).values_list("pk"))
    if replay := form_keys.find_replay(Situation, draft.form_key):
        return replay
    same = queries.find_same_crisis(place, draft.nature, draft.scenario)
    if same is not None and same.pk != draft.distinct_from and can_join(user, same):
        raise SameCrisisError(same)
    template = (draft.scenario and draft.scenario.template) or draft.template
    hazard = (draft.scenario and draft.scenario.hazard) or draft.hazard
    situation = moderation_situation.activate(
        territory=place,
        by=user,
        template=template,
        instructions=instructions.list_first_instructions(
            territory=place, template=template, hazard=hazard, name=draft.name
        ),
        form_key=draft.form_key,
        name=draft.name,
        nature=draft.nature,
        hazard=hazard,
        end_review_on=clock.today() + END_REVIEW_DELAY,
    )
    if draft.phone:
        set_help_phone(territory=place, phone=draft.phone)
        _record_town_hall(place, user, draft.phone)
    situation.communes.set(each for each in draft.communes if territories_queries.is_within(each.pk, place.pk))
    activations.activate_cell(
        situation=situation, scenario=draft.scenario, user=user, start=draft.starts_at or clock.now(), plays_alone=True
    )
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
