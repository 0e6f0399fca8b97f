"""Seed last January's load shedding: a closed crisis with its log, listings, debrief and lessons."""

from datetime import date, datetime, timedelta
from typing import Any

from boucle.after.lessons.debrief import actions as debrief_actions
from boucle.after.lessons.debrief import queries as debrief_queries
from boucle.before.plans.activation.actions import debriefs
from boucle.before.plans.enums import DebriefFormat
from boucle.commons.moderation.actions import close
from boucle.demo import lessons
from boucle.demo.villeurbanne import alerts, context, listings
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.enums import EntryKind
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Room
from boucle.during.crisis.workspace.actions import closure
from boucle.during.crisis.workspace.actions import start as start_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Template
from boucle.foundation.tasks.models import Task

MIN_AGE = timedelta(days=150)  # room for the lessons, the Delphi survey, the plan and the exercise
DURATION = timedelta(hours=90)
DECISION_DURATION = timedelta(hours=3)
DEBRIEF_DELAY = timedelta(days=14)
LESSONS_DURATION = timedelta(days=90)


def get_start() -> datetime:
    """Return the afternoon of the latest 12 January that is old enough."""
    latest = clock.today() - MIN_AGE
    day = date(latest.year, 1, 12)
    if day > latest:
        day = day.replace(year=day.year - 1)
    return clock.start_of_day(day) + timedelta(hours=15)


def seed_crisis() -> None:
    content = context.load_data("shedding")
    mayor = context.MAYOR.get_user()
    start = get_start()
    end = start + DURATION
    with clock.freeze(start):
        room = _start_crisis(content["name"].format(year=start.year), mayor)
    with clock.freeze(start + timedelta(minutes=5)):
        alert = alerts.publish_alert(room, content["alert"], DURATION + timedelta(hours=1))
    for line in content["log"]:
        with clock.freeze(start + timedelta(hours=line["hour"])):
            _seed_log_entry(room, mayor, line)
    with clock.freeze(end):
        listings.seed_for_crisis(room.situation, "shedding")
        _close_crisis(room, mayor, alert.pk)
    with clock.freeze(end + DEBRIEF_DELAY):
        _seed_debrief(room, mayor, content["debrief"])
    with clock.freeze(end + LESSONS_DURATION):
        lessons.seed_lessons(context.load_data("shedding_lessons"), event=room.situation, users=(mayor, mayor))


def _start_crisis(name: str, mayor: User) -> Room:
    town = context.get_town()
    template = Template.objects.get(slug="coupures-electricite")
    draft = start_actions.CrisisDraft(name, Nature.REAL, ids.uuid7(), template=template)
    # Today's flood is seeded first.
    situation = start_actions.start_crisis(territory=town, user=mayor, draft=draft, checks_same=False)
    return crisis_actions.get_or_create_room(situation)


def _seed_log_entry(room: Room, mayor: User, line: dict[str, Any]) -> None:
    if "reason" not in line:
        entries.create_entry(room=room, user=mayor, draft=entries.EntryDraft(line["text"]))
        return
    draft = entries.EntryDraft(line["text"], kind=EntryKind.DECISION, sender=mayor.name, reason=line["reason"])
    decision = entries.create_entry(room=room, user=mayor, draft=draft)
    with clock.freeze(clock.now() + DECISION_DURATION):
        entries.create_entry(room=room, user=mayor, draft=entries.EntryDraft(line["done"], settles=decision))


def _close_crisis(room: Room, mayor: User, alert_id: int) -> None:
    task_ids = Task.objects.open().filter(situation=room.situation).values_list("pk", flat=True)
    choices = closure.ClosingChoices(alert_ids=frozenset({alert_id}), task_ids=frozenset(task_ids))
    room.situation = closure.close_situation(situation=room.situation, user=mayor, choices=choices)
    while close.process_closing(situation=room.situation):
        pass


def _seed_debrief(room: Room, mayor: User, content: dict[str, Any]) -> None:
    debrief_actions.save_debrief(
        situation=room.situation, user=mayor, seen="", format=DebriefFormat.DEBRIEF, held_on=clock.today(), **content
    )
    version = debriefs.get_debrief_version(debrief_queries.find_debrief(room.situation))
    debrief_actions.publish_debrief(room=room, user=mayor, seen=version)
