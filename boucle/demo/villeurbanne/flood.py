"""Seed the flood under way in Villeurbanne, and a workshop that is waiting for its facilitator."""

from datetime import timedelta
from typing import Any

from boucle.before.plans.activation.actions import call_out
from boucle.before.plans.models import Recipient, Scenario
from boucle.before.town.models import Refuge
from boucle.demo import town_records
from boucle.demo.villeurbanne import alerts, context, evacuation, listings, mutual_aid, plan
from boucle.demo.villeurbanne.context import load_data, minutes_ago
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.enums import Origin, ZoneKind
from boucle.during.crisis.geometry import shapes
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.maps.drafts import ZoneDraft
from boucle.during.crisis.models import Room
from boucle.during.crisis.people.actions import mentions
from boucle.during.crisis.people.actions.intake import take_answers
from boucle.during.crisis.people.actions.staff_news import StaffDesk
from boucle.during.crisis.people.answers import Answers, What
from boucle.during.crisis.reports import engine as reports_engine
from boucle.during.crisis.reports.actions import drafts, signatures
from boucle.during.crisis.shelters.actions import opening, register
from boucle.during.crisis.signals.actions import attention
from boucle.during.crisis.teams.actions import tasks
from boucle.during.crisis.workspace.actions import start
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids
from boucle.foundation.situations.enums import Nature
from boucle.foundation.tasks.actions import TaskDraft
from boucle.foundation.territories.addresses import reader
from boucle.together.workshops.cards.actions import cards
from boucle.together.workshops.people import actions as people_actions
from boucle.together.workshops.steps.actions import workshop as workshop_actions

STARTED_MINUTES_AGO, SHELTER_MINUTES_AGO, ALERT_MINUTES_AGO = 80, 40, 55
FIRST_SUBSCRIBER = 230
TASK_DELAY = timedelta(hours=2)


def seed_crisis() -> None:
    content = load_data("flood")
    mayor = context.MAYOR.get_user()
    dispatcher = context.DISPATCHER.get_user()
    scenario = plan.get_flood_scenario()
    with clock.freeze(minutes_ago(STARTED_MINUTES_AGO)):
        room = _start_crisis(scenario, mayor, content)
    with clock.freeze(minutes_ago(STARTED_MINUTES_AGO - 2)):
        for recipient in Recipient.objects.filter(activation__situation=room.pk):
            call_out.record_answer(recipient=recipient, is_coming=True)
    for zone in content["zones"]:
        _seed_zone(room, mayor, zone)
    with clock.freeze(minutes_ago(SHELTER_MINUTES_AGO)):
        refuge = Refuge.objects.filter(town=room.situation.territory).earliest("pk")
        shelter = opening.open_refuge(room=room, user=mayor, refuge=refuge)[0]
        households = [register.HouseholdDraft(name, size, pets=pets) for name, size, pets in content["households"]]
        register.check_in(shelter=shelter, user=mayor, drafts=households, form_key=ids.uuid7())
    _seed_alert(room, mayor, content)
    evacuation.seed_evacuation(room, mayor)
    listings.seed_for_crisis(room.situation, "flood")
    mutual_aid.seed_mutual_aid(town=room.situation.territory, user=context.COORDINATOR.get_user())
    plan.finish_tasks_due(room.situation, mayor, before=clock.now())
    for number, call in enumerate(content["calls"]):
        with clock.freeze(minutes_ago(call["ago"])):
            _seed_call(room, mayor if "task" in call else dispatcher, call, phone=f"+3363998021{number}")
    mentions.catch_up()
    for email, title in content["own_tasks"]:
        draft = TaskDraft(title, owner=User.objects.get(email=email), due_at=clock.now() + TASK_DELAY)
        tasks.add_task(room=room, user=mayor, draft=draft)
    _seed_report(room, mayor, content["report"])


def _seed_report(room: Room, mayor: User, texts: dict[str, str]) -> None:
    writer = context.COORDINATOR.get_user()
    report = drafts.get_or_create_draft(room=room, user=writer)
    edits = {name: drafts.SectionEdit(text, reports_engine.hash_text("")) for name, text in texts.items()}
    drafts.update_draft(report=report, user=writer, draft=drafts.ReportDraft(edits))
    report.refresh_from_db()
    signatures.sign_report(report=report, user=mayor, version=report.version)


def _seed_call(room: Room, user: User, call: dict[str, Any], phone: str) -> None:
    place = room.situation.territory
    answers = Answers(
        key=ids.uuid7(),
        place=place,
        what=call.get("what", What.INFORMATION),
        location=reader.read_address(call["place"], place),
        name=call.get("name", ""),
        size=call.get("size"),
        is_own="name" in call,
        phone=phone,
        note=call["text"],
    )
    take_answers(answers=answers, desk=StaffDesk(room=room, user=user, origin=Origin(call["origin"]), is_logged=True))
    if "task" in call:
        role, title = call["task"]
        signal = room.signals.latest("pk")
        draft = TaskDraft(title, role, due_at=clock.now() + TASK_DELAY, place=call["place"])
        signal.tasks.add(tasks.add_task(room=room, user=user, draft=draft))
        attention.mark_read(signal)


def _seed_alert(room: Room, mayor: User, content: dict[str, Any]) -> None:
    town = room.situation.territory
    with clock.freeze(minutes_ago(ALERT_MINUTES_AGO)):
        named = content["subscribers"]
        town_records.seed_subscribers(town, mayor, range(FIRST_SUBSCRIBER, FIRST_SUBSCRIBER + len(named)), named)
        alerts.publish_alert(room, content["alert"])


def _start_crisis(scenario: Scenario, mayor: User, content: dict[str, Any]) -> Room:
    draft = start.CrisisDraft(content["name"], Nature.REAL, ids.uuid7(), scenario, phone=content["phone"])
    situation = start.start_crisis(territory=scenario.plan.territory, user=mayor, draft=draft)
    return crisis_actions.get_or_create_room(situation)


def _seed_zone(room: Room, user: User, zone: dict[str, Any]) -> None:
    shape = shapes.load_shape(zone["shape"])
    draft = ZoneDraft(ids.uuid7(), ZoneKind(zone["kind"]), zone["where"], shape=shape, is_drawn=True)
    with clock.freeze(minutes_ago(zone["ago"])):
        maps_actions.create_zone(room=room, user=user, draft=draft, is_public=True)


def seed_open_workshop() -> None:
    content = load_data("flood")["workshop"]
    facilitator = context.FACILITATOR.get_user()
    fields = {name: content[name] for name in ("title", "text", "where")}
    workshop = workshop_actions.create_workshop(
        territory=context.get_town(), user=facilitator, chain="innovation", held_at=clock.now(), **fields
    )
    workshop = workshop_actions.go_to_step(workshop=workshop, user=facilitator, number=1)
    step = workshop.steps.get(number=1)
    for nickname, text in content["cards"]:
        author = people_actions.join_workshop(workshop=workshop, nickname=nickname)[0]
        cards.create_card(step=step, text=text, author=author)
