"""Helpers that `test_access.py` shares with other tests."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import pytest
from django.http import HttpResponse
from django.test import Client

from boucle.before.plans.models import Section
from boucle.before.town.enums import Content
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.models import Room
from boucle.during.crisis.teams.actions import members
from boucle.foundation.accounts.enums import Access
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.situations.enums import Nature
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory
from boucle.site.access import routes
from boucle.together.consultations.setup import actions as setup_actions
from tests import scenes
from tests.factories import (
    accounts,
    consultations,
    dominos,
    lessons,
    mutual_aid,
    plan_active,
    plan_entries,
    plans,
    recovery,
    rooms,
    tasks,
    workshops,
)

OPEN = (Access.PUBLIC, Access.LINK, Access.ACCOUNT)
WRITE = re.compile(r'(?:INSERT (?:OR \w+ )?INTO|UPDATE|DELETE FROM) "?(\w+)')
VALIDATE_FIRST = {"bulk", "move", "attachments", "decide"}  # their actions check the territory
READING_TRACES = re.compile("session|cache|reading|access")


@dataclass
class Town:
    place: Territory
    mayor: User
    leaver: User
    outsider: User
    observer: User
    section: Section
    task: Task
    room: Room
    values: dict[str, Any]  # of URL parameters, by "first segment/name" or by name


@scenes.scene
def town() -> Town:
    place = mutual_aid.place()
    mayor, observer = accounts.coordinator(place), accounts.observer(place)
    victim = recovery.file(recovery.start(recovery.crisis(place), mayor))
    workshop, leaver = workshops.workshop(place=place)
    plan = plans.plan(place, user=mayor)
    section = plan_entries.section(Content.DIRECTORY, plan, keeper=leaver)
    plan_entries.entry(section, ContactDetails(name=leaver.name, email=leaver.email, phone="0639980001"))
    consultation = consultations.consultation(territory=place, user=leaver)
    coder = setup_actions.add_coder(
        consultation=consultation, user=leaver, email="out@example.org", is_facilitator=True
    )
    activation = plan_active.activation(plan_active.scenario(plan), nature=Nature.REAL)
    room = crisis_actions.get_or_create_room(activation.situation)
    crisis_actions.take_seat(room=room, user=leaver, role="Standard")
    members.open_link(room=room, user=mayor, phone="0639980002")
    room.refresh_from_db()
    task = tasks.task(place, by=mayor, owner=leaver, role="")
    need, _secret = mutual_aid.need(place)
    owners = {"s": section, "c": consultation, "workshops": workshop, "l": lessons.lesson(territory=place)}
    values = {f"{start}/reference": row.contribution.reference for start, row in owners.items()} | {
        "reference": need.contribution.reference,
        "slug": place.slug,
        "plans/slug": plan.slug,
        "dominos/slug": dominos.town(place).slug,
        "name": room.situation.slug,
        "uid": task.uid,
        "room/number": room.pk,
        "rooms/number": victim.recovery_id,
        "rooms/pk": victim.pk,
        "plans/number": activation.scenario_id,
        "activations/number": activation.pk,
        "signal": rooms.signal(room, "Un arbre barre la route").pk,
    }
    return Town(place, mayor, leaver, coder.user, observer, section, task, room, values)


def exhaustive(value: object) -> Any:
    return pytest.param(value, marks=pytest.mark.exhaustive)


def signed_in(user: User) -> Client:
    client = Client()
    client.force_login(User.objects.get(pk=user.pk))
    return client


def iter_staff_urls(town: Town) -> Iterator[tuple[Access | None, str]]:
    for route in routes.iter_routes():
        if route.access not in OPEN:
            url, start = f"/{route.path}", route.path.partition("/")[0]
            for parameter, name in re.findall(r"(<\w+:(\w+)>)", url):
                url = url.replace(parameter, str(town.values.get(f"{start}/{name}", town.values.get(name, 1))))
            yield route.access, url


def is_refused(response: Any) -> bool:
    return response.status_code in (401, 403, 404, 405) or "/account/login/" in response.get("Location", "")


@pytest.fixture
def plain_refusals(monkeypatch: pytest.MonkeyPatch) -> None:
    """Rendering thousands of error pages would take most of a walk's time."""
    monkeypatch.setattr(
        "django.core.handlers.exception.get_exception_response",
        lambda request, resolver, status, error: HttpResponse(status=status),
    )
