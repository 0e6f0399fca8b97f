"""Seed the evacuation under way in Villeurbanne's flood."""

from datetime import timedelta

from boucle.demo.villeurbanne import alerts
from boucle.demo.villeurbanne.context import load_data
from boucle.during.cases.actions import reports
from boucle.during.cases.enums import CaseKind, CaseStatus, StatusSource
from boucle.during.crisis.alerts.proposals import Proposal
from boucle.during.crisis.enums import DecreeKind, ZoneKind
from boucle.during.crisis.models import Room, Zone
from boucle.during.crisis.orders.decrees import actions as decrees_actions
from boucle.during.crisis.orders.decrees import queries as decrees_queries
from boucle.during.crisis.orders.decrees import wording
from boucle.during.crisis.people.actions import calls, new_cases
from boucle.during.crisis.teams.actions import teams
from boucle.during.mutual_aid.register.actions import import_people
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids


def seed_evacuation(room: Room, mayor: User) -> None:
    content = load_data("evacuation")
    town = room.situation.territory
    now = clock.now()
    street = content["street"]
    team = content["team"]
    cases = room.situation.held_cases
    with clock.freeze(now - timedelta(minutes=content["ago"])):
        people = [ListedPerson(name, address, (phone,), notes) for name, address, phone, notes in content["people"]]
        import_people(territory=town, user=mayor, people=people)
        proposal = Proposal(ZoneKind.EVACUATED.value, room.shelters.get().pk)
        _issue_decree(alerts.publish_alert(room, content["alert"], proposal=proposal).zone, mayor)
        teams.assign_streets(room=room, user=mayor, name=team, streets=[street])
        name, address, size, counts = content["site"]
        site = new_cases.add_case(
            situation=room.situation,
            draft=new_cases.CaseDraft(kind=CaseKind.SITE, name=name, size=size, address=address),
            report=reports.Report(source=StatusSource.CALL, status=CaseStatus.WARNED, user=mayor),
            form_key=ids.uuid7(),
        )
    with clock.freeze(now - timedelta(minutes=content["ago"] - 1)):
        alerts.publish_alert(room, content["warning"], proposal=Proposal(ZoneKind.READY.value, proposal.shelter_id))
    for ago, number, status in content["doors"]:
        with clock.freeze(now - timedelta(minutes=ago)):
            report = reports.Report(source=StatusSource.DOOR, status=status, is_unanswered=not status, team=team)
            reports.record(case=cases.get(kind=CaseKind.ADDRESS, street=street, number=number), report=report)
    number, note = content["unfit"]
    report = reports.Report(source=StatusSource.DOOR, team=team, details=note, is_displaced=True)
    reports.record(case=cases.get(kind=CaseKind.ADDRESS, street=street, number=number), report=report)
    reports.record_counts(site=site, expected=size, counts=counts, user=mayor, seen_at=site.status_at)
    for case in cases.filter(status=CaseStatus.TRANSPORT):
        calls.claim(case=case, user=mayor)
    _seed_possible_danger(room, *content["worried"])


def _seed_possible_danger(room: Room, name: str, address: str, size: int, words: str) -> None:
    """Add a household whose words alarm the detector. They await a member, and it is not to rescue."""
    new_cases.add_case(
        situation=room.situation,
        draft=new_cases.CaseDraft(kind=CaseKind.HOUSEHOLD, name=name, size=size, address=address),
        report=reports.Report(source=StatusSource.SELF, status=CaseStatus.WARNED, note=words),
        form_key=ids.uuid7(),
    )


def _issue_decree(zone: Zone | None, mayor: User) -> None:
    """Issue the municipal order as its form suggests it."""
    assert zone is not None
    room = zone.room
    data = decrees_queries.build_zone_initial(zone)
    draft = decrees_actions.DecreeDraft(
        form_key=ids.uuid7(),
        kind=DecreeKind.EVACUATION,
        commune=data["commune"],
        subject=data["subject"],
        reason=data["reason"],
        text=wording.build_text(room.situation.territory, DecreeKind.EVACUATION, data, None),
        signatory="Claire Exemple",
        zone=zone,
    )
    decrees_actions.issue_decree(room=room, user=mayor, role="", draft=draft)
