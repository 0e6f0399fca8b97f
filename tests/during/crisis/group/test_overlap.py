"""A commune and its basin: each report reaches the people responsible for its place, and is counted."""

import pytest
from django.test import Client
from django.urls import reverse

from boucle.commons.moderation.queries import situation_facts
from boucle.during.crisis.enums import Origin, VerificationLevel
from boucle.during.crisis.models import Signal
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.reports import figures
from boucle.during.crisis.signals.actions import dispatch, triage
from boucle.during.mutual_aid import actions as mutual_aid_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.queries import build_contact_path
from boucle.foundation.territories import actions as territories_actions
from tests import scenes
from tests.during.crisis.signals.attention_helpers import receive
from tests.factories import accounts, contributions, mutual_aid, rooms, situations

TRAPPED = "Mon père est bloqué dans sa cave"


@scenes.scene
def crew() -> rooms.Crew:
    contributions.theme()
    made = rooms.crew()
    territories_actions.open_territory(territory=made.room.situation.territory.parent)
    return made


def report(slug, **fields):
    response = Client().post(f"/t/{slug}/report/", {"text": TRAPPED, "in_danger": "yes", **fields})
    assert response.status_code == 200
    return response.text


def test_a_commune_keeps_its_reports_and_requests_when_its_basin_opens_a_crisis(crew):
    commune = crew.room.situation.territory
    situations.situation(commune.parent, by=accounts.coordinator(commune.parent))
    report(commune.slug)
    report(commune.parent.slug, commune=commune.name)
    need, _secret = mutual_aid.need(commune)
    assert list(Signal.objects.values_list("room", flat=True)) == [crew.room.pk] * 2
    assert need.contribution.situation_id == crew.room.pk


def test_the_emergency_of_a_commune_without_a_room_goes_to_its_own_members(crew):
    other = contributions.commune("Oullins")
    neighbour = accounts.coordinator(other)
    assert f'value="{other.name}"' in Client().get(f"/t/{other.slug}/report/").text
    assert "Aucune cellule de crise" in report(other.slug, commune=other.name, address="3 rue Basse")
    [group] = list_open_items(user=neighbour)
    assert (group.items[0].title, group.urgent_count, list_open_items(user=crew.mayor)) == (TRAPPED, 1, [])


def test_a_situation_report_counts_emergencies_of_every_kind(crew):
    report("bron")
    needs = [mutual_aid.need(crew.room.situation.territory, text)[0] for text in ("Un lit", "Du pain")]
    mutual_aid_actions.flag_need_as_urgent(need=needs[0], text="Plus d’insuline")
    counted = {figure.name: figure.value for figure in figures.build_open_item_figures(crew.room)}
    assert counted.pop("open.request") == Signal.objects.filter(reading="request").count()
    assert counted == {"open.urgent": 2, "open.need": 2, "open.welfare_call": 0}


def test_a_situation_report_mentions_the_requests_of_an_overlapping_crisis(crew):
    place = crew.room.situation.territory
    other = situations.situation(place, by=crew.mayor, name="Fuite de chlore")
    need, _secret = mutual_aid.need(place)
    Contribution.objects.filter(pk=need.pk).update(situation=other)
    counted = {figure.name: (figure.value, figure.other) for figure in figures.build_open_item_figures(crew.room)}
    assert counted["open.need"] == (0, 1)


def test_a_handover_lists_and_marks_what_residents_sent_to_an_overlapping_crisis(crew, client):
    place = crew.room.situation.territory
    other = situations.situation(place, by=crew.mayor, name="Fuite de chlore")
    need, _secret = mutual_aid.need(place, "Des couvertures")
    Contribution.objects.filter(pk=need.pk).update(situation=other)
    report(place.slug, text="Arbre couché route de Genas", in_danger="no")
    client.force_login(crew.mayor)
    page = client.get(f"/room/{crew.room.pk}/handover/").text
    assert "Des couvertures" in page and "Arbre couché" in page
    assert page.count("rattaché à une autre crise") == 2
    assert "rattaché à une autre crise" not in client.get(f"/room/{other.pk}/handover/").text


def test_an_emergency_is_not_ended_without_saying_what_was_done(crew):
    report("bron")
    with pytest.raises(NotAllowedError, match="ce qui a été fait"):
        triage.end_signal(signal=Signal.objects.get(), user=crew.phone)


def test_the_pages_of_an_exercise_warn_of_a_real_emergency(crew, client):
    place = crew.room.situation.territory
    exercise = situations.exercise(place, by=crew.mayor)
    report(place.slug)
    client.force_login(crew.mayor)
    for page in ("?part=1", "log/"):
        text = " ".join(client.get(f"/room/{exercise.pk}/{page}").text.split())
        assert "Ceci est réel" in text and "1 urgence" in text
    assert "Ceci est réel" not in client.get(f"/room/{crew.room.pk}/log/").text


def test_a_rescue_comes_first_and_never_under_the_exercise_ribbon(crew, client):
    real, now = crew.room.situation, clock.now()
    contact = Contact.objects.create(purpose="directory", email="a@example.org", consent_at=now, keep_until=now.date())
    exercise = situations.exercise(real.territory, by=crew.mayor)
    for situation, title in ((exercise, "Simuler"), (real, "Barrer")):
        draft = tasks_actions.TaskDraft(title=title, role="Travaux", due_at=now)
        tasks_actions.assign_to_contact(
            tasks=[
                tasks_actions.create_task(territory=real.territory, draft=draft, by=crew.mayor, situation=situation)
            ],
            contact=contact,
        )
    report(real.territory.slug)
    triage.assign_task(signal=Signal.objects.get(), user=crew.mayor, title="Évacuer", to="Travaux")
    tasks_actions.assign_to_contact(tasks=list(Signal.objects.get().tasks.all()), contact=contact)
    page = client.get(build_contact_path(contact))
    assert [task.title for task in page.context["tasks"]] == ["Évacuer", "Barrer", "Simuler"]
    assert 'class="ribbon"' not in page.text and ">Urgence<" in page.text


def test_reports_and_requests_are_not_counted_as_fiches(crew):
    situation = crew.room.situation
    report(situation.territory.slug)
    mutual_aid.need(situation.territory)
    contributions.proposed(situation.territory, situation=situation)
    assert situation_facts.compute_situation_counts(situation).proposed == 1


def test_a_report_reaches_the_signal_that_it_repeats_in_an_older_crisis(crew):
    place, rumour = crew.room.situation.territory, "La digue en amont vient de céder route de Quissac"
    signal = rooms.signal(crew.room, rumour)
    Signal.objects.update(verification_level=VerificationLevel.DENIED)
    newer = situations.situation(place, by=crew.mayor, name="Fuite de chlore")
    report(place.slug, text=rumour)
    report(place.slug, text="Forte odeur de chlore à la piscine")
    signal.refresh_from_db()
    assert signal.verification_level == VerificationLevel.REPORTED and Signal.objects.filter(room=newer.pk).count() == 1


def test_a_task_that_cannot_be_done_stays_open_and_alerts_the_room(crew, client):
    situation, now = crew.room.situation, clock.now()
    contact = Contact.objects.create(purpose="directory", email="a@example.org", consent_at=now, keep_until=now.date())
    draft = tasks_actions.TaskDraft(title="Ouvrir la salle", role="Travaux")
    task = tasks_actions.create_task(territory=situation.territory, draft=draft, by=crew.mayor, situation=situation)
    tasks_actions.assign_to_contact(tasks=[task], contact=contact)
    for do in ("begin", "fail", "fail"):
        page = client.post(build_contact_path(contact), {"task": task.pk, "do": do, "evidence": "Clé"}, follow=True)
    task.refresh_from_db()
    assert "reste à faire" in page.text and "reste à faire" in client.get(build_contact_path(contact)).text
    assert (task.status, task.steps.count()) == ("to_do", 3)
    [group] = list_open_items(user=crew.mayor, situation=situation)[:1]
    assert (group.urgent_count, Signal.objects.get().messages_count) == (1, 1)


def test_the_closing_note_of_a_rescue_is_an_unread_message_of_its_emergency(crew, client):
    now, note = clock.now(), "Volets fermés, je suis reparti"
    contact = Contact.objects.create(purpose="directory", email="a@example.org", consent_at=now, keep_until=now.date())
    signal = receive(crew, "Ma mère est coincée au rez-de-chaussée, son lit flotte. " * 3, Origin.RESIDENT)
    task = dispatch.create_task(signal=signal, user=crew.mayor, title=signal.title, role="Travaux")
    tasks_actions.assign_to_contact(tasks=[task], contact=contact)
    for _attempt in range(2):
        client.post(build_contact_path(contact), {"task": task.pk, "do": "finish", "evidence": note})
    assert Signal.objects.get().messages.get(origin=Origin.FIELD, is_unread=True).text.startswith(note)
    assert note in signal.entries.first().text[:120]
    client.force_login(crew.mayor)
    assert f"<q>{note}</q>" in client.get(reverse("crisis:signal", args=[crew.room.pk, signal.pk])).text


def test_an_alarming_note_on_a_task_becomes_one_urgent_signal(crew, client):
    situation, now = crew.room.situation, clock.now()
    contact = Contact.objects.create(purpose="directory", email="a@example.org", consent_at=now, keep_until=now.date())
    draft = tasks_actions.TaskDraft(title="Barrer le pont", role="Travaux")
    task = tasks_actions.create_task(territory=situation.territory, draft=draft, by=crew.mayor, situation=situation)
    tasks_actions.assign_to_contact(tasks=[task], contact=contact)
    client.post(build_contact_path(contact), {"task": task.pk, "do": "begin", "evidence": "Barrières posées"})
    assert not Signal.objects.exists()
    data = {"task": task.pk, "do": "finish", "evidence": "Deux personnes coincées dans une voiture, elles se noient"}
    for _attempt in range(2):
        assert "appelez le 112 maintenant" in client.post(build_contact_path(contact), data, follow=True).text
    [group] = list_open_items(user=crew.mayor)
    assert (group.urgent_count, Signal.objects.get().messages_count) == (1, 1)


def test_a_resident_chooses_between_two_crises_of_one_commune(crew):
    commune = crew.room.situation.territory
    assert 'name="crisis"' not in Client().get(f"/t/{commune.slug}/report/").text
    newest = situations.situation(commune, by=crew.mayor)
    assert Client().get(f"/t/{commune.slug}/report/").text.count('name="crisis"') == 2
    report(commune.slug, crisis=crew.room.pk)
    report(commune.slug, crisis="closed meanwhile", text="Fumée noire sur le dépôt de pneus")
    assert list(Signal.objects.order_by("pk").values_list("room", flat=True)) == [crew.room.pk, newest.pk]
