"""The dashboard's counts of people, and its suggested first steps.

The suggestions are the preset messages, welfare calls and shelters that the crisis has not used yet.
"""

from dataclasses import dataclass
from typing import Any

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.activation.board import count_roll_call
from boucle.before.plans.entries.presets import PresetMessage
from boucle.before.plans.models import Recipient, Refuge
from boucle.during.exchange.enums import SAFE_OUTCOMES
from boucle.during.exchange.models import Campaign, RegisteredPerson
from boucle.during.watch.alerts import initial_data
from boucle.during.watch.models import PublicAlert, Room
from boucle.during.watch.queries import is_exercise
from boucle.during.watch.reports import people
from boucle.during.watch.shelters import queries as shelters_queries

MAX_PREPARED_MESSAGES = 3
MAX_PREPARED_SHELTERS = 4


@dataclass(frozen=True)
class KeyFigure:
    count: int
    total: int | None  # None: unknown
    label: Any
    url: str
    suffix: str = ""  # such as ", and 3 from other crises"


@dataclass(frozen=True)
class FirstSteps:
    messages: list[tuple[str, PresetMessage]]  # empty once an alert is written
    registered_count: int  # vulnerable people to call; 0 once welfare calls begin
    refuges: list[Refuge]  # not opened yet

    def __bool__(self) -> bool:
        return bool(self.messages or self.registered_count or self.refuges)


def list_key_figures(room: Room) -> list[KeyFigure]:
    roll_call = count_roll_call(list(Recipient.objects.filter(activation__situation=room.pk)))
    outcomes = list(people.select_latest_callees(room).values_list("outcome", flat=True))
    safe = sum(outcome in SAFE_OUTCOMES for outcome in outcomes)
    campaigns = reverse("exchange:campaigns", args=[room.situation.territory.slug])
    figures = [
        KeyFigure(
            roll_call.available,
            roll_call.total,
            _("crisis team members available"),
            reverse("watch:tasks", args=[room.pk]),
        ),
        KeyFigure(safe, len(outcomes), _("vulnerable people safe or taken care of"), campaigns),
    ]
    return [figure for figure in figures if figure.total] + _list_shelter_figures(room)


def _list_shelter_figures(room: Room) -> list[KeyFigure]:
    shelters = list(shelters_queries.select_shelters(room).filter(Q(closed_at=None) | Q(occupancy__gt=0)))
    capacities = [each.capacity or 0 for each in shelters if each.closed_at is None and each.room_id == room.pk]
    present, url = people.count_sheltered(room, shelters), reverse("watch:shelters", args=[room.pk])
    if len(shelters) == 1:
        url = reverse("watch:shelter", args=[shelters[0].room_id, shelters[0].pk])
    total = sum(capacities) if capacities and all(capacities) else None
    return [KeyFigure(present.own, total, _("people checked in at shelters"), url, present.suffix)] if shelters else []


def get_first_steps(room: Room) -> FirstSteps:
    messages = [] if PublicAlert.objects.filter(room=room).exists() else initial_data.list_preset_messages(room)
    hazard = initial_data.find_hazard(room) if messages else ""
    fitting = [(key, each) for key, each in messages if not hazard or each.hazard in (hazard, "")]
    has_calls = is_exercise(room) or Campaign.objects.filter(situation=room.pk).exists()
    registered = RegisteredPerson.objects.filter(territory=room.situation.territory_id)
    refuges = [] if room.situation.is_closed else shelters_queries.list_unopened_refuges(room)[:MAX_PREPARED_SHELTERS]
    return FirstSteps(fitting[:MAX_PREPARED_MESSAGES], 0 if has_calls else registered.count(), list(refuges))
