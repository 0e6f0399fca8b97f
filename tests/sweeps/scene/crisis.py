"""The states of a crisis room that the demo lacks."""

from datetime import timedelta
from uuid import uuid4

from django.urls import reverse

from boucle.after.recovery.models import Visit
from boucle.before.town.models import Refuge
from boucle.demo import garon_valley, liege_basin, roles
from boucle.demo.villeurbanne import context as villeurbanne
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseInstruction, CaseKind, CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.group import actions as group_actions
from boucle.during.crisis.log.actions import entries, submission
from boucle.during.crisis.models import LogEntry, Notice, Room, Shelter, Transfer, Worsening
from boucle.during.crisis.open_items.actions import escalation
from boucle.during.crisis.people.actions import new_cases
from boucle.during.crisis.reports.actions import drafts, readers, signatures
from boucle.during.crisis.shelters.actions import opening
from boucle.during.crisis.teams.actions import members
from boucle.during.crisis.teams.actions import tasks as room_tasks
from boucle.foundation.core import clock
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks.actions import TaskDraft
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, groups, library, mutual_aid, news, recovery, rooms, sources
from tests.sweeps.crawl import Walk


def people():
    """A household that may be listed twice, and may have asked for help."""
    room, user = _get_flood()
    draft = new_cases.CaseDraft(
        kind=CaseKind.HOUSEHOLD, name="Odile Vasseur", size=3, phone="0400000007", address="7 rue des Canaris"
    )
    report = Report(source=StatusSource.STAFF, user=user)
    cases = [new_cases.add_case(situation=room.situation, draft=draft, report=report, form_key=uuid4()) for _ in "ab"]
    mutual_aid.need(room.situation.territory, lat=45.7667, lon=4.8803)
    yield Walk(user, [reverse("crisis:party", args=[room.pk, case.pk]) for case in cases])


def unvisited_door():
    """No team had been to it when its order was lifted."""
    room, user = _get_flood()
    door = Case.objects.filter(situation=room.situation, kind=CaseKind.ADDRESS).latest("pk")
    Case.objects.filter(pk=door.pk).update(instruction=CaseInstruction.CHECK, status=CaseStatus.TO_WARN)
    yield Walk(user, [reverse("crisis:unaccounted", args=[room.pk])])


def log_and_signals():
    room, user = _get_flood()
    alarming = entries.EntryDraft("Une personne serait bloquée dans sa cave, l’eau monte.")
    submission.submit_entry(room=room, draft=alarming, user=user)
    line = room.entries.latest("pk")
    crisis_actions.take_seat(room=room, user=villeurbanne.DISPATCHER.get_user(), role="Standard")
    urls = [reverse("crisis:line", args=[room.pk, line.number]), reverse("crisis:handover", args=[room.pk])]
    notices = Notice.objects.filter(signal__room=room)
    yield Walk(user, urls + [reverse("crisis:signal", args=[room.pk, notice.signal_id]) for notice in notices])


def links_without_account():
    room, user = _get_flood()
    members.open_link(room=room, user=user, phone="0639980002")
    room.refresh_from_db()
    shelter = Shelter.objects.filter(room=room).earliest("pk")
    opening.set_check_in_link(shelter=shelter, user=user, is_enabled=True)
    for team in room.situation.teams.all():
        room_tasks.add_task(room=room, user=user, draft=TaskDraft(title="Fermer le pont", role=team.name))
    teams = [reverse("crisis:doors", args=[team.pk, team.link_key]) for team in room.situation.teams.order_by("pk")]
    yield Walk(None, [reverse("crisis:join", args=[room.pk, room.join_key]), *teams], "crisis")
    yield Walk(user, [reverse("crisis:shelter_settings", args=[room.pk, shelter.pk])])


def situation_report():
    """Signed before its reader was added, who has not had it yet."""
    room, user = _get_flood()
    draft = drafts.get_or_create_draft(room=room, user=villeurbanne.MAYOR.get_user())
    report = signatures.sign_report(report=draft, user=user, version=draft.version)
    reader = readers.add_reader(
        territory=room.situation.territory,
        user=user,
        function="Préfecture",
        email="pref@boucle.example",
        is_for_exercises=True,
    )
    yield Walk(user, [reverse("crisis:report", args=[room.pk, report.uid])])
    yield Walk(None, [reverse("crisis:unsubscribe_reports", args=[readers.sign_token(reader, report)])])


def watched_sources():
    room, user = _get_flood()
    town = room.situation.territory
    sources.watch(town, "https://boucle.example/feed")
    Worsening.objects.create(
        situation=room.situation, cause="vigilance", level=3, reason="Rouge", raised_at=clock.now()
    )
    yield Walk(user, [reverse("crisis:sources", args=[town.slug])])


def transfer():
    """A report that the group's room passes to a village."""
    room, user = _get_group_room()
    flooded = Situation.objects.get(territory__slug="montagny-69")
    call = news.record_call(room, user, text="Un arbre barre la route du Bois.")
    group_actions.pass_on(item=call.signal, to=flooded, user=user)
    offer = Transfer.objects.latest("pk")
    yield Walk(accounts.coordinator(flooded.territory), [reverse("crisis:transfer", args=[offer.room_id, offer.pk])])


def unread_emergency():
    """A village leaves it unread, so its group is rung, although the group may not see its names."""
    village = groups.village(Territory.objects.get(slug="montagny-69").code)
    room = Room.objects.get(situation__territory=village.place)
    with clock.freeze(clock.now() - timedelta(hours=1)):
        rooms.signal(room, "Au secours, un homme est bloqué sur son toit et l’eau monte.")
    for minutes in (45, 30, 15, 0):
        with clock.freeze(clock.now() - timedelta(minutes=minutes)):
            escalation.escalate_items()
    yield Walk(garon_valley.COORDINATOR.get_user(), [reverse("crisis:escalated")])


def lent_shelter():
    room, _user = _get_group_room()
    host = Territory.objects.get(slug="vourles")
    refuge = Refuge.objects.filter(town=host).earliest("pk")
    shelter = Shelter.objects.create(
        room=room, territory=host, refuge=refuge, name=refuge.name, is_lent=True, capacity=50, opened_at=clock.now()
    )
    yield Walk(accounts.coordinator(host), [reverse("crisis:hosted_shelter", args=[host.slug, shelter.pk])])


def twice_started():
    place = library.place("Oullins")
    first, _second = (recovery.crisis(place, name, Nature.REAL) for name in ("Orage", "Tempête"))
    yield Walk(accounts.coordinator(place), [reverse("moderation:situation_close", args=[place.slug, first.slug])])


def after_the_crisis():
    """A recovery that has just started, and has no file yet."""
    place = library.place("Oullins")
    user = accounts.coordinator(place)
    started = recovery.start(recovery.crisis(place), user)
    yield Walk(user, [reverse("recovery:procedures", args=[started.pk])], "recovery")
    team = Visit.objects.exclude(team=None).earliest("pk").team
    yield Walk(None, [reverse("crisis:doors", args=[team.pk, team.link_key])])


def belgian_phase():
    room = LogEntry.objects.get(phase__gt="").room
    yield Walk(liege_basin.COORDINATOR.get_user(), [reverse("crisis:phase", args=[room.pk])])


def _get_group_room():
    return Room.objects.get(situation__territory=garon_valley.find_group()), garon_valley.COORDINATOR.get_user()


def _get_flood():
    return roles.find_flood().room, villeurbanne.COORDINATOR.get_user()


PARTS = (
    people,
    unvisited_door,
    log_and_signals,
    links_without_account,
    situation_report,
    watched_sources,
    transfer,
    unread_emergency,
    lent_shelter,
    twice_started,
    belgian_phase,
    after_the_crisis,
)
