"""Public pages and reports follow what changes after a statement was made."""

from datetime import timedelta
from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.alerts import queries
from boucle.during.crisis.alerts.actions import outdated, publication
from boucle.during.crisis.enums import CapMessageType, Origin, ZoneKind
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import Notice, PublicAlert, Shelter
from boucle.during.crisis.reports import citations, people
from boucle.during.crisis.shelters.actions import opening, register
from boucle.during.crisis.signals.actions import triage, verification
from boucle.during.crisis.teams.actions import members
from boucle.during.crisis.workspace import debrief
from boucle.during.crisis.workspace.actions import closure, handover
from boucle.foundation.core import clock
from boucle.foundation.tasks import actions as tasks_actions
from tests import scenes
from tests.during.crisis.alerts.alerts_helpers import send
from tests.during.crisis.reports.report_citations_helpers import quote_all
from tests.during.crisis.reports.reports_helpers import read
from tests.during.crisis.signals.attention_helpers import receive
from tests.during.crisis.signals.contradictions_helpers import SEEN, publish_denial
from tests.factories import rooms
from tests.html_forms import submit


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


@pytest.fixture
def mayor(crew, client):
    client.force_login(crew.mayor)
    return client


def read_public(path="/t/bron/"):
    return Client().get(path).text


def close_road(crew):
    draft = maps_actions.ZoneDraft(uuid4(), ZoneKind.ROAD, "quai Bas", ["quai Bas, entre le pont et l’église"])
    return maps_actions.create_zone(room=crew.room, user=crew.mayor, draft=draft, is_public=True)


def open_shelter(crew):
    draft = opening.ShelterDraft(name="Gymnase Nord")
    return opening.open_shelter(room=crew.room, user=crew.mayor, draft=draft, form_key=uuid4())[0]


def test_an_alert_shows_that_its_road_has_reopened_and_its_shelter_has_closed(crew):
    zone, shelter = close_road(crew), open_shelter(crew)
    send(crew, headline="Évitez le Quai-Bas, rejoignez le gymnase nord")
    assert "rouverte" not in read_public()
    Shelter.objects.update(capacity=50)
    register.check_in(shelter=shelter, user=None, drafts=[register.HouseholdDraft("Car", 500)], form_key=uuid4())
    assert "désormais complet" in read_public()
    maps_actions.end_zone(zone=zone, user=crew.mayor)
    opening.close_shelter(shelter=shelter, user=crew.mayor, departing=500)
    for path in ("/t/bron/", reverse("crisis:public_alerts", args=["bron"]), "/t/bron/checked/"):
        page = read_public(path)
        assert "cette route est rouverte" in page and "ce centre d’accueil est fermé" in page
    close_road(crew)
    assert "cette route est rouverte" not in read_public()


def test_an_alert_both_lifted_and_updated_shows_no_all_clear_until_staff_decide(crew):
    first = send(crew)
    cancel = publication.cancel_alert(alert=first, user=crew.mayor, reason="Sur le portable")
    update = PublicAlert.objects.get(pk=first.pk)
    update.pk, update.uid, update.follows, update.type = -1, uuid4(), first, CapMessageType.UPDATE
    update.save(force_insert=True)  # as a hand-back writes it
    for _ in range(2):
        outdated.review_diverging_versions(crew.room)
    assert queries.list_shown(crew.room.situation.territory) == [update] and cancel.sent_at
    assert "Fin de l’alerte" not in read_public() and len(outdated.list_open_questions(update)) == 1
    publication.cancel_alert(alert=update, user=crew.mayor, reason="Décrue")
    assert not outdated.list_open_questions(update)


def test_a_closed_road_is_announced_as_such_in_every_language(crew, mayor):
    page = mayor.get(reverse("crisis:write_alert", args=[crew.room.pk]), {"zone": close_road(crew).pk})
    assert page.context["form"].initial["event"] == "road" and 'value="road" selected' in page.text


def test_a_closed_road_does_not_push_the_flood_off_the_first_screen(crew):
    flood, road = send(crew), send(crew, event="road")
    assert queries.list_shown(crew.room.situation.territory) == [flood, road]


def test_the_home_page_gives_the_all_clear_for_a_night(crew, mayor):
    publication.cancel_alert(alert=send(crew), user=crew.mayor, reason="Décrue")
    assert "Alerte levée" in mayor.get(reverse("crisis:alerts", args=[crew.room.pk])).text
    assert read_public().count("Fin de l’alerte") == 1
    closure.close_situation(situation=crew.room.situation, user=crew.mayor)
    assert "Fin de la crise" in read_public()
    with clock.freeze(clock.now() + timedelta(hours=13)):
        assert "Fin de l" not in read_public("/t/bron/?later")


def test_no_all_clear_stands_beside_the_alert_that_contradicts_it(crew):
    publication.cancel_alert(alert=send(crew), user=crew.mayor, reason="Décrue")
    send(crew)
    closure.close_situation(situation=crew.room.situation, user=crew.mayor)
    assert "Fin de l" not in read_public()


def test_opposite_instructions_for_one_area_are_flagged(crew, mayor):
    send(crew, steps=["upstairs"])
    url = reverse("crisis:alert", args=[crew.room.pk, send(crew, steps=["leave"]).pk])
    assert "Consignes contradictoires" in mayor.get(url).text


def test_confirming_asks_about_a_denial_in_other_words(crew, mayor):
    other = receive(crew, "La retenue passe par-dessus", Origin.FIELD)
    denial = publish_denial(crew)
    url, data = reverse("crisis:confirm_signal", args=[crew.room.pk, other.pk]), {"messages": other.messages.get().pk}
    assert mayor.post(url, data).status_code == 422
    page = mayor.post(url, {**data, f"denial_{denial.pk}": "suspend"}, follow=True)
    assert Notice.objects.get().is_disputed and page.context["form"][f"keeps_{denial.pk}"].value() == "withdraw"


def test_a_withdrawn_denial_gives_no_verdict_and_is_still_counted(crew):
    denial = publish_denial(crew)
    verification.retract_decision(signal=denial.signal, user=crew.mayor, reason="Erreur")
    verification.confirm_signal(signal=denial.signal, user=crew.mayor, evidence=SEEN)
    page = read_public(reverse("crisis:notice", args=[denial.contribution.reference]))
    assert "Nous avions démenti" in page and "Ce qui est vrai" not in page and "Faux" not in page
    facts = {str(each.what): each.figure for each in debrief.list_facts(crew.room.situation)}
    assert facts["Signalements démentis"] == facts["Dont démentis retirés ou suspendus ensuite"] == 1


def test_a_report_quotes_a_signal_once_and_no_housekeeping(crew, mayor):
    handover.take_role(room=crew.room, user=crew.mayor, role="Anticipation")
    signal = receive(crew, "Au secours, ma mère ne respire plus", Origin.RESIDENT)
    triage.assign_task(signal=signal, user=crew.mayor, title="Y aller", to="Secours")
    verification.confirm_signal(signal=signal, user=crew.mayor, evidence=SEEN)
    report = quote_all(crew)
    [line] = read(report)["changed"].text.splitlines()
    assert "confirmé" in line and "estimation automatique" in line
    assert "confirmé" not in citations.get_quotable_text(crew.room.entries.filter(signal=signal).earliest("number"))
    page = mayor.get(reverse("crisis:report", args=[crew.room.pk, report.uid])).text
    assert "recalculés à la signature" in page and "figés" not in page and "par sujet (estimation" in page


def test_an_empty_shelter_counts_zero_and_closes_with_the_crisis(crew, mayor):
    shelter, situation = open_shelter(crew), crew.room.situation
    assert people.count_people(crew.room).sheltered == 0
    url = reverse("moderation:situation_close", args=["bron", situation.slug])
    assert "Indiquez si ce centre d’accueil ferme" in submit(mayor, url, step="preview").text
    submit(mayor, submit(mayor, url, step="preview", **{f"shelter_{shelter.pk}": "close"}), step="close")
    shelter.refresh_from_db()
    assert shelter.closed_at


def test_a_refused_task_is_given_again_rather_than_twice(crew, mayor):
    first, second = (
        members.join(room=crew.room, name=role, phone="", role=role, form_key=uuid4()).contact for role in "AB"
    )
    signal = receive(crew, "Au secours, ma mère ne respire plus", Origin.RESIDENT)
    triage.assign_task(signal=signal, user=crew.mayor, title="Passer par le jardin", to="A")
    tasks_actions.report_failure(task=signal.tasks.get(), contact=first, note="route coupée")
    assert 'value="Passer par le jardin"' in mayor.get(reverse("crisis:signal", args=[crew.room.pk, signal.pk])).text
    triage.assign_task(signal=signal, user=crew.mayor, title="Passer par le jardin", to="B")
    task = signal.tasks.get()
    assert (task.role, task.is_refused, task.entrusted.get().contact) == ("B", False, second)
    tasks_actions.report_failure(task=task, contact=second, note="panne")
    url = reverse("crisis:tasks", args=[crew.room.pk])
    assert f"?again={task.pk}" in mayor.get(url).text
    form = mayor.get(url, {"again": task.pk}).context["task_form"]
    mayor.post(url, {"title": form["title"].value(), "role": "A", "minutes": 15, "form_key": uuid4()})
    assert crew.room.situation.tasks.get().entrusted.get().contact == first
