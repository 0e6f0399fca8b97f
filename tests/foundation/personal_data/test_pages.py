"""The coordinators' page, the record of processing activities, and redaction."""

import re
from datetime import timedelta

import pytest
from django.urls import reverse

from boucle.during.cases.models import Case
from boucle.during.crisis.models import AlertSubscriber, LogEntry, Message
from boucle.during.crisis.signals.actions import triage
from boucle.during.crisis.workspace.actions import closure
from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.enums import Outcome
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.core import clock
from boucle.foundation.core.attachments import Attachment
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.personal_data import engine, registry
from boucle.foundation.personal_data.actions import erasure
from boucle.foundation.personal_data.models import Access
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task
from tests import scenes
from tests.during.crisis.orders.evacuation_helpers import say
from tests.factories import accounts, contributions, rooms, tasks
from tests.factories.lesson_pages import client_for
from tests.foundation.personal_data import canary
from tests.roles import read_main


@scenes.scene
def crew():
    made = rooms.crew()
    canary.subscribe(made.room.situation.territory, made.mayor)
    return made


def get_url(crew):
    return reverse("site:person_data", args=[crew.room.situation.territory.slug])


def post(crew, who=canary.PHONE, **data):
    return client_for(crew.mayor).post(get_url(crew), {"who": who, **data}, follow=True)


def list_ticked(response):
    return re.findall(r'name="keys" value="([^"]+)" checked', response.text)


def test_a_namesake_is_shown_apart_and_not_erased_unasked(crew):
    canary.subscribe(crew.room.situation.territory, crew.mayor, number="+33639980002")
    canary.write_entry(crew, "Zoé Kwartz prête sa salle")
    by_name = post(crew, "kwartz zoe")
    assert "personnes différentes" in by_name.text and list_ticked(by_name) == []
    keys = list_ticked(post(crew))
    assert "Effacer définitivement" in post(crew, do="review", keys=keys).text and AlertSubscriber.objects.count() == 2
    post(crew, do="erase", keys=keys)
    assert AlertSubscriber.objects.get().destination == "+33639980002"
    assert LogEntry.objects.filter(text="Zoé Kwartz prête sa salle").exists()
    assert list(Access.objects.values_list("operation", "user"))[:2] == [
        ("erase", crew.mayor.pk),
        ("search", crew.mayor.pk),
    ]


@pytest.mark.parametrize(("stored", "typed"), [("Şahin Łuç", "sahin"), ("ÉLOÏSE Lebœuf", "leboeuf eloise")])
def test_a_name_is_found_without_its_accents(crew, stored, typed):
    AlertSubscriber.objects.update(name=stored)
    assert stored in post(crew, typed).text


def test_an_open_emergency_delays_the_whole_erasure_and_says_so(crew):
    message = canary.call(crew, is_urgent=True)
    found = post(crew)
    assert "l’effacement attendra" in found.text
    page = post(crew, do="erase", keys=list_ticked(found))
    assert "Une urgence est en cours" in read_main(page).get("region", "Effacements en attente").text
    assert erasure.finish_pending() == 0 and AlertSubscriber.objects.exists()
    canary.end_signal(crew, message.signal, "Mme Kwartz est à l’abri")
    assert erasure.finish_pending() and canary.find_traces() == {}


def test_a_coordinator_reaches_only_their_own_territory(crew):
    elsewhere = contributions.commune("Oullins")
    neighbour = accounts.coordinator(elsewhere)
    canary.subscribe(elsewhere, neighbour)
    post(crew, do="erase", keys=[f"subscriber:{each.pk}" for each in AlertSubscriber.objects.all()])
    assert AlertSubscriber.objects.get().territory == elsewhere
    for client in map(client_for, (neighbour, crew.checker)):
        assert client.post(get_url(crew), {"who": canary.NAME}).status_code == 403
        assert client.get(f"{get_url(crew)}record/").status_code == 403


def test_a_serving_member_cannot_be_erased(crew):
    assert "fin à son accès" in post(crew, crew.press.email, do="erase", keys=[f"member:{crew.press.pk}"]).text
    assert crew.press.scopes.exists()


@pytest.mark.parametrize("who", ["", "%", "06 39", "a@"])
def test_an_incomplete_search_is_refused(crew, who):
    assert post(crew, who).status_code == 422


def test_the_record_lists_every_activity(crew):
    page = read_main(client_for(crew.mayor).get(f"{get_url(crew)}record/"))
    assert all(str(each.basis.label) in page.get("region", str(each.name)).text for each in registry.ACTIVITIES)


@pytest.mark.parametrize("is_stored_copy", [False, True])
def test_the_log_stops_quoting_a_report_that_its_author_deleted(crew, is_stored_copy):
    AlertSubscriber.objects.all().delete()
    report = canary.report(crew)
    triage.end_signal(signal=Message.objects.get().signal, user=crew.mayor, outcome="Cave pompée")
    if is_stored_copy:  # as earlier versions left it
        Message.objects.all().delete()
        crew.room.signals.update(title="Retiré", place="")
        registry.PURGES["words of withdrawn reports"].run()
    lifecycle_actions.erase(contribution=report.contribution, by=rules.Principal(secret=report.secret))
    assert canary.find_traces() == {}
    assert LogEntry.objects.exclude(signal=None).get().text.endswith("Cave pompée")


def test_staff_redact_an_entry_and_leave_a_trace(crew):
    entry = canary.write_entry(
        crew, "Clés chez le voisin au perroquet", files=[Attachment("a.txt", "text/plain", b"dialyse")]
    )
    url, client = reverse("crisis:redact_line", args=[crew.room.pk, entry.number]), client_for(crew.checker)
    data = {"passages": "voisin au perroquet", "files": entry.files.get().pk}
    assert client_for(crew.phone).post(url, data).status_code == 403
    assert "ne figure pas" in client.post(url, {"passages": "Clés\nabsent"}).text
    assert "Clés chez le [---]" in client.post(url, data, follow=True).text
    assert set(canary.find_traces()) == {"watch_alertsubscriber"}
    trace = LogEntry.objects.first()
    assert trace.written_by == crew.checker and f"ligne {entry.number}" in trace.text


@pytest.mark.parametrize("is_requested", [True, False])
def test_a_former_colleague_leaves_the_log_on_request_or_years_later(crew, is_requested):
    AlertSubscriber.objects.all().delete()
    colleague = accounts.referent(crew.room.situation.territory, name=canary.NAME)
    canary.write_entry(crew, "Gymnase ouvert", sender=canary.NAME)
    accounts_actions.remove_scope(by=crew.mayor, scope=colleague.scopes.get())
    closure.close_situation(situation=crew.room.situation, user=crew.mayor)
    if is_requested:
        post(crew, colleague.email, do="erase", keys=list_ticked(post(crew, colleague.email)))
    else:
        with clock.freeze(clock.now() + timedelta(days=3653)):
            erasure.purge_expired()
    assert canary.find_traces() == {} and LogEntry.objects.filter(text="Gymnase ouvert").exists()


def register(crew, name, remarks):
    people = [ListedPerson(name, canary.ADDRESS, ("04 65 71 00 09",), remarks)]
    return register_actions.import_people(territory=crew.room.situation.territory, user=crew.mayor, people=people)[0]


def test_a_relatives_health_is_not_exported_by_default(crew):
    register(crew, "Odile Kwartz", "Sous dialyse. Prévenir sa fille Zoé Kwartz")
    canary.write_entry(crew, "Mme Kwartz refuse son insuline")
    canary.write_entry(crew, "Zoé Kwartz prête sa salle")
    found = post(crew, canary.NAME)
    export = post(crew, canary.NAME, do="export", keys=list_ticked(found)).text
    assert [words in export for words in ("dialyse", "insuline", "prête sa salle")] == [False, False, True]
    assert found.text.count("Peut concerner un tiers") == 2


@pytest.mark.parametrize(("outcome", "is_kept"), [(Outcome.FINE, False), (Outcome.EMERGENCY, True)])
def test_welfare_calls_that_nobody_ended_keep_only_an_emergency_on_file(crew, outcome, is_kept):
    AlertSubscriber.objects.all().delete()
    closure.close_situation(situation=crew.room.situation, user=crew.mayor)
    person, user = register(crew, canary.NAME, "Sous dialyse").person, crew.mayor
    campaign = calls_actions.start_campaign(
        territory=person.territory, user=user, name="Crue", script="", people=[person]
    )
    calls_actions.record_call(callee=campaign.callees.get(), outcome=outcome, heard="A son perroquet", user=user)
    assert calls_actions.end_forgotten_campaigns() == 0
    with clock.freeze(clock.now() + timedelta(days=3653)):
        for purge in registry.PURGES.values():
            purge.run()
    assert RegisteredPerson.objects.exists() == bool(canary.find_traces()) == is_kept


def test_an_open_task_stays_readable_until_it_is_done(crew):
    title = f"Porter un groupe chez {canary.NAME}"
    task = tasks.task(crew.room.situation.territory, by=crew.mayor, title=title)
    assert "Action encore à faire" in post(crew, do="erase", keys=list_ticked(post(crew))).text
    assert Task.objects.get().title == title
    tasks_actions.finish_task(task=task, by=crew.mayor, evidence="Livré")
    assert erasure.finish_pending() and canary.find_traces() == {}


@pytest.mark.parametrize("is_urgent", [True, False])
def test_a_team_keeps_the_address_only_until_its_task_ends(crew, is_urgent):
    signal = canary.call(crew, "Une branche gêne le trottoir", is_urgent=is_urgent).signal
    keys = list_ticked(post(crew))
    triage.assign_task(signal=signal, user=crew.mayor, title="Intervenir", to="Voirie")
    Task.objects.update(detail=canary.ADDRESS)
    post(crew, do="erase", keys=keys)
    triage.end_signal(signal=signal, user=crew.mayor, outcome="Équipe envoyée")
    erasure.finish_pending()
    assert "tasks_task" in canary.find_traces()
    tasks_actions.finish_task(task=Task.objects.get(), by=crew.mayor, evidence="Fait")
    for case in Case.objects.all():
        say(client_for(crew.mayor), case, "left", follow=True)
    erasure.finish_pending()
    registry.PURGES["words of withdrawn reports"].run()
    assert canary.find_traces() == {}


def test_a_delayed_erasure_covers_what_was_written_meanwhile_but_not_a_relative(crew):
    signal = canary.call(crew, is_urgent=True, name="").signal
    post(crew, do="erase", keys=list_ticked(post(crew)))
    for text in ("Zoé Kwartz est au CHU", "M. Kwartz est au grenier"):
        canary.write_entry(crew, text)
    canary.end_signal(crew, signal, "Zoé Kwartz sauvée")
    erasure.finish_pending()
    assert [each.text for each in LogEntry.objects.filter(text__contains="Kwartz")] == ["M. Kwartz est au grenier"]


@pytest.mark.parametrize("stored", ["Rue du Laveu 14, Esneux", "14 rue du Laveu 4130 Esneux", "Rue du Laveu, 14"])
def test_an_address_is_masked_in_either_order(stored):
    terms = engine.Terms(engine.list_doors(stored))
    assert (
        terms.mask("au 14 rue du Laveu ou rue du Laveu 14, pas rue du Laveu") == "au [---] ou [---], pas rue du Laveu"
    )


def test_a_registered_person_leaves_the_log_with_their_entry(crew):
    register(crew, "Joseph Dechêne", "")
    entry = canary.write_entry(crew, "Joseph Dechêne est chez sa fille")
    closure.close_situation(situation=crew.room.situation, user=crew.mayor)
    with clock.freeze(clock.now() + timedelta(days=3653)):
        erasure.purge_expired()
    assert LogEntry.objects.get(pk=entry.pk).text == "[---] est chez sa fille"


def test_an_erased_authors_entry_does_not_pass_for_an_automatic_one(crew):
    entry = canary.write_entry(crew, "Gymnase ouvert")
    type(crew.mayor).objects.filter(pk=crew.mayor.pk).update(name="", email=crew.mayor.erased_email)
    assert (
        "ancien membre" in client_for(crew.checker).get(reverse("crisis:line", args=[crew.room.pk, entry.number])).text
    )
