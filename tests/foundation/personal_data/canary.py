"""One person in every role of the inventory, and a search for their traces that does not use the inventory."""

import re
from dataclasses import replace
from datetime import timedelta
from uuid import uuid4

from django.db import connection

from boucle.before.plans.models import Activation, Recipient, Scenario
from boucle.before.town.enums import Content
from boucle.before.town.records.actions import editing
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import StatusSource
from boucle.during.crisis.alerts.subscribers.actions import subscriptions
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Signal, Stay
from boucle.during.crisis.reports.actions import readers
from boucle.during.crisis.shelters.actions import register
from boucle.during.crisis.signals import routing
from boucle.during.crisis.signals.actions import outcomes, triage
from boucle.during.crisis.signals.queries import select_cases
from boucle.during.crisis.signals.reporting import actions as reporting_actions
from boucle.during.crisis.teams.actions import members
from boucle.during.initiatives.actions import visitors
from boucle.during.initiatives.models import PendingProposal
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.enums import Outcome, Stage
from boucle.during.mutual_aid.interest import actions as interest_actions
from boucle.during.mutual_aid.matching.actions import workflow
from boucle.during.mutual_aid.models import Circle, Member
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.accounts.models import Invitation
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle.enums import Purpose, State
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.sms.models import IncomingSms, OutgoingSms
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.voice.actions import calls as voice_calls
from boucle.foundation.voice.enums import Purpose as CallPurpose
from boucle.foundation.voice.registry import Draft as CallDraft
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.surveys import actions as surveys_actions
from boucle.together.directory.mapping import actions as mapping_actions
from boucle.together.workshops.lab import actions as lab_actions
from boucle.together.workshops.people import actions as people_actions
from tests.during.crisis.shelters.shelters_helpers import arrive, open_typed
from tests.factories import accounts, consultations, contributions, mutual_aid, plan_entries, plans, recovery, workshops
from tests.factories.lesson_pages import client_for
from tests.factories.news import record_call

NAME, PHONE, E164, EMAIL = "Zoé Kwartz", "06 39 98 77 41", "+33639987741", "zkwartz@exemple.fr"
ADDRESS = "17 impasse des Xylophones"
DETAILS = lifecycle_actions.ContactDetails(NAME, EMAIL, PHONE, ADDRESS)
TRACE = re.compile(r"kwartz|xylophon|insulin|dialys|perroquet|39.?98.?77.?41|'987741'", re.IGNORECASE)


def find_traces(pattern=TRACE):
    """Return a sample of what each table still holds, including the blocks of the full-text index."""
    found = {}
    with connection.cursor() as cursor:
        for table in set(connection.introspection.table_names()) - {"search_words"}:  # stored in search_words_data
            cursor.execute(f'SELECT * FROM "{table}"')
            dump = repr([bytes(cell) if isinstance(cell, memoryview) else cell for row in cursor for cell in row])
            if trace := pattern.search(dump):
                found[table] = dump[max(0, trace.start() - 60) : trace.end() + 30]
    return found


def call(crew, text="Ma dialyse est prévue demain et la route est coupée", **changes):
    data = {"origin": "phone", "text": text, "name": NAME, "phone": PHONE, "place": ADDRESS, "is_urgent": False}
    return record_call(crew.room, crew.mayor, **data | changes, is_logged=True)


def end_signal(crew, signal, outcome):
    """With news of its people, who would otherwise stay an emergency."""
    news = {
        case: Report(source=StatusSource.STAFF, status="left", seen_at=case.status_at, user=crew.mayor)
        for case in select_cases(signal)
    }
    outcomes.end_with_news(signal=signal, user=crew.mayor, role="", outcome=outcome, news=news, false_alarms=[])


def report(crew):
    here = crew.room.situation.territory
    text = "Mon perroquet est resté dans la cave inondée"
    content = {"title": text, "text": text, "address": ADDRESS, "territory": here.code}
    return reporting_actions.submit_observation(
        route=routing.find_route(here, {}, []), content=content, photo=None, contact=DETAILS, author="", follow=str
    )


def subscribe(territory, user, name=NAME, number=E164):
    return subscriptions.enrol(
        subscriptions.Details(territory=territory, channel="sms", destination=number, language="fr", name=name),
        user=user,
    )


def write_entry(crew, text, **fields):
    return entries.create_entry(room=crew.room, draft=entries.EntryDraft(text, **fields), user=crew.mayor)


def shelter(crew):
    client = client_for(crew.mayor)
    url = open_typed(client, crew.room)
    arrive(
        client, url, NAME, phone=PHONE, address=ADDRESS, needs="Insuline à garder au froid", is_urgent="on", follow=True
    )
    register.mark_needs_met(household=Stay.objects.get(), user=crew.mayor)
    register.set_presence(household=Stay.objects.get(), user=crew.mayor, is_present=False)


def live_through_a_crisis(crew):
    room, user, here, now = crew.room, crew.mayor, crew.room.situation.territory, clock.now()
    listed = ListedPerson(NAME, ADDRESS, (PHONE,), "Sous insuline")
    [row] = register_actions.import_people(territory=here, user=user, people=[listed])
    campaign = calls_actions.start_campaign(
        territory=here, user=user, name="Crue", script="", people=[row.person], situation=room.situation
    )
    calls_actions.record_call(callee=campaign.callees.get(), outcome=Outcome.FINE, heard="A son perroquet", user=user)
    calls_actions.end_campaign(campaign=campaign)
    shelter(crew)
    report(crew)
    members.open_link(room=room, user=user, phone="")
    members.join(room=room, name=NAME, phone=PHONE, role="Voirie", form_key=uuid4())
    signal = call(crew).signal
    triage.assign_task(signal=signal, user=user, title=signal.title, to="Voirie")
    tasks_actions.finish_task(task=signal.tasks.get(), by=user, evidence="Mme Kwartz est partie")
    write_entry(crew, f"Rappeler KWARTZ Zoe au {PHONE.replace(' ', '.')} avant midi")
    for each in Signal.objects.filter(ended_at=None):
        end_signal(crew, each, "Vu sur place")
    content = {"title": "Courses", "text": f"Des graines pour le perroquet de {NAME}", "territory": here.code}
    need = needs_actions.submit_need(territory=here, content=content, contact=DETAILS, follow=str).contribution.need
    workflow.close_need(need, Stage.MET, outcome="Le perroquet a mangé", user=user)
    offer, _secret = mutual_aid.offer(here, text="Je garde les perroquets")
    lifecycle_actions.save_contact(contribution=offer.contribution, purpose=Purpose.AUTHOR, details=DETAILS)
    OutgoingSms.objects.create(
        territory=here, batch="b", segments=1, priority=1, number=E164, text=NAME, created_at=now, expires_at=now
    )
    spoken = {"number": E164, "language": "fr", "text": NAME}
    voice_calls.queue_call(CallDraft(dedupe="canary", purpose=CallPurpose.TEST, territory=here, **spoken))
    IncomingSms.objects.create(number=E164, text="Mon perroquet va bien", received_at=now)
    jobs.process_outbox()
    started = recovery.start(room.situation, user)
    recovery.file(started, **vars(DETAILS), description="La cage du perroquet")
    started.files.update(closed_at=now)


def take_part_in_town_life(crew):
    user, here, now = crew.mayor, crew.room.situation.territory, clock.now()
    plan = plans.plan(here, user=user)
    for content in (Content.STAKES, Content.MEANS, Content.REFUGES, Content.RESERVE, Content.DIRECTORY):
        entry = plan_entries.entry(plan_entries.section(content, plan), DETAILS)
    former = plan_entries.entry(entry.sections.get(), replace(DETAILS, email=""), function="Adjointe")
    editing.remove_entry(entry_set=plan_entries.find_set(former), entry=former, user=user)
    scenario = Scenario.objects.create(plan=plan, name="Crue")
    activation = Activation.objects.create(
        scenario=scenario, situation=crew.room.situation, started_at=now, ended_at=now
    )
    Recipient.objects.create(activation=activation, contact=entry.contact, function="Voirie")
    accounts.user(EMAIL, name=NAME)
    Invitation.objects.create(
        email=EMAIL, territory=here, post="referent", invited_by=user, invited_at=now, expires_at=now
    )
    readers.add_reader(territory=here, user=user, function="Préfecture", email=EMAIL, is_for_exercises=False)
    messages_actions.subscribe(email=EMAIL, territory=here, theme=None, rhythm="daily", language="fr")
    visitors.save_sender(contributions.contribution(territory=here, contact=DETAILS), EMAIL)
    sender = lifecycle_actions.save_contact(contribution=None, purpose=Purpose.SENDER, details=DETAILS)
    PendingProposal.objects.create(
        territory=here, contact=sender, form_key=uuid4(), content={"text": NAME}, created_at=now
    )
    contributions.contribution(kind="testimony", territory=here, contact=DETAILS)
    interest = interest_actions.create_call(
        territory=here,
        user=user,
        title="Repas",
        text="Appel",
        criteria=["Coût"],
        closes_on=clock.today() + timedelta(9),
    )
    interest_actions.submit_application(
        call=interest, organisation="Cantine", answers=["Bas"], details=DETAILS, form_key=uuid4()
    )
    consultation = consultations.consultation()
    panel_actions.invite_person(
        consultation=consultation, user=consultations.facilitator(consultation), details=DETAILS
    )
    mapping_actions.save_stakeholder(territory=here, user=user, name=NAME, role="resident", is_person=True)
    people_actions.join_workshop(workshop=workshops.workshop(place=here)[0], nickname=NAME, email=EMAIL)
    lab = lab_actions.save_lab(territory=here, user=user, purpose="Tester", is_recruiting=True)
    panellist = lab_actions.save_member(
        lab=lab, user=user, details=DETAILS, group="residents", role="Éleveuse de perroquets"
    )
    lab_actions.raise_subject(member=panellist, text=f"Qui prévient {NAME} ?")
    survey = surveys_actions.create_survey(
        territory=here, user=user, title="Crue", purpose="Comprendre", sites=["Centre"], questions=["Et vous ?"]
    )
    notes = {survey.questions.get(): "Mon perroquet a eu peur"}
    surveys_actions.save_interview(
        survey=survey,
        user=user,
        site=survey.sites.get(),
        name=NAME,
        held_on=clock.today(),
        answers=notes,
        has_consent=True,
    )
    jobs.process_outbox()


def join_until_further_notice(crew):
    """The roles that no date ends."""
    here = crew.room.situation.territory
    subscribe(here, crew.mayor)
    circle = Circle.objects.create(territory=here, name="Centre", code="CENTRE", opened_at=clock.now())
    Member.objects.create(circle=circle, nickname=NAME, joined_at=clock.now())
    contributions.contribution(State.PUBLISHED, kind="actor", territory=here, contact=DETAILS, title=NAME)
    contributions.contribution(State.PUBLISHED, territory=here, text=f"Soupe offerte par {NAME}.")
    jobs.process_outbox()
