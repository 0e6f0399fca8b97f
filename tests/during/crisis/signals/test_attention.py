"""New information reopens a signal, and only a person who has seen it lowers urgency."""

import csv

import pytest
from django.core.cache import cache
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.enums import FirstHand, Origin, Urgency, VerificationLevel
from boucle.during.crisis.models import Signal
from boucle.during.crisis.open_items.actions import screening
from boucle.during.crisis.signals.actions import membership, triage, verification
from boucle.during.crisis.signals.notices import actions as notices_actions
from boucle.during.crisis.teams.actions import tasks
from boucle.foundation.core import clock
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle.models import Contact
from tests import scenes
from tests.conftest import SHARED
from tests.during.crisis.signals.attention_helpers import deny, receive
from tests.factories import plans, rooms

CELLAR = "La cave est inondée au 12 rue des Tanneurs"
TRAPPED = f"{CELLAR}, mon mari est coincé dedans"


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


@pytest.fixture
def agent(crew):
    client = Client()
    client.force_login(crew.phone)
    return client


def list_queue(crew):
    return rooms.list_waiting_signals(crew.room)


@pytest.mark.shared
def test_the_sample_emergencies_are_urgent_and_none_is_an_offer(crew):
    with (SHARED / "data/cases/room/urgency.csv").open(encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    signals = [receive(crew, row["message"], Origin.FILE) for row in rows]
    assert [signal.urgency == Urgency.HIGH for signal in signals] == [row["expected"] == "at once" for row in rows]
    assert not [each for each in signals if each.urgency == Urgency.HIGH and each.reading in ("offer", "noise")]


@pytest.mark.parametrize("origin", [Origin.PHONE, Origin.RESIDENT, Origin.WATCHED, Origin.FILE])
@pytest.mark.parametrize("changes", [{"urgency": "0"}, {"reading": "noise"}])
def test_a_second_message_reopens_a_triaged_signal_with_its_new_text(crew, agent, origin, changes):
    first = receive(crew, CELLAR, origin)
    triage.triage_signal(signal=first, user=crew.phone, changes=changes)
    second = receive(crew, TRAPPED, origin)
    assert (second.is_open, second.urgency, list_queue(crew)[0]) == (True, Urgency.HIGH, second)
    assert "mon mari est coincé" in agent.get(f"/room/{crew.room.pk}/signals/").text


def test_a_denied_rumour_that_comes_true_is_on_top_and_on_the_wall(crew, agent):
    rumour = receive(crew, "Il paraît que la digue du Bief a cédé à Fraipont")
    deny(crew, rumour)
    for number in range(8):
        receive(crew, f"Arbre couché route {number * 13}")
    seen = receive(crew, "La digue du Bief a cédé à Fraipont, je le vois, évacuez", Origin.FIELD, is_urgent=True)
    assert (seen, seen.verification_level, list_queue(crew)[0]) == (rumour, VerificationLevel.REPORTED, rumour)
    assert "je le vois, évacuez" in agent.get(f"/room/{crew.room.pk}/").text
    assert "nouvelle information" in crew.room.entries.first().text


def test_a_public_denial_warns_while_it_is_checked_again(crew):
    rumour = receive(crew, "Il paraît que la digue du Bief a cédé à Fraipont")
    deny(crew, rumour)
    content = {"title": "La digue tient", "said": "La digue a cédé"}
    notice = notices_actions.publish_notice(signal=rumour, user=crew.mayor, content=content)
    while jobs.process_outbox():
        pass
    urls = [reverse("crisis:notice", args=[notice.contribution.reference]), reverse("crisis:notices", args=["bron"])]

    def list_warnings():
        return ["peut-être vrai maintenant" in Client().get(url).text for url in urls]

    assert list_warnings() == [False, False]
    receive(crew, "La digue du Bief a cédé à Fraipont, je le vois, évacuez", Origin.FIELD, is_urgent=True)
    assert list_warnings() == [True, True]
    deny(crew, rumour)
    assert list_warnings() == [False, False]


def test_a_handover_lists_the_roads_that_are_closed(crew, agent):
    signal = receive(crew, "Le pont de la rue Neuve est sous l'eau")
    evidence = verification.Evidence(first_hand=FirstHand.values[0], note="Patrouille")
    verification.confirm_signal(signal=signal, user=crew.checker, evidence=evidence)
    notices_actions.publish_notice(signal=signal, user=crew.mayor, content={"title": "Pont Neuf fermé"})
    assert "Pont Neuf fermé" in agent.get(f"/room/{crew.room.pk}/handover/").text


def test_a_plain_repost_does_not_reopen_a_denial(crew):
    text = "Le pont de la rue Neuve est sous l'eau, on ne passe plus"
    deny(crew, receive(crew, text, Origin.WATCHED))
    assert receive(crew, f"RT @bron: {text}", Origin.WATCHED).verification_level == VerificationLevel.DENIED


def test_a_calm_message_never_lowers_urgency(crew):
    urgent = receive(crew, CELLAR, is_urgent=True)
    assert (receive(crew, CELLAR), Signal.objects.get().urgency) == (urgent, Urgency.HIGH)


@pytest.mark.parametrize(
    ("path", "data"),
    [
        ("sort/", {"urgency": "0"}),
        ("sort/", {"reading": "noise"}),
        ("sort/", {}),
        ("do/", {"do": "end", "outcome": "Fait"}),
        ("deny/", {"note": "Patrouille", "seen": 0}),
    ],
)
def test_a_stale_page_cannot_dismiss_a_message_that_it_did_not_show(crew, agent, path, data):
    signal = receive(crew, CELLAR)
    url = f"/room/{crew.room.pk}/signals/{signal.pk}/"
    shown = agent.get(url).context["last_message"]
    receive(crew, TRAPPED)
    assert agent.post(url + path, {**data, "last_message": shown}).status_code in (302, 409, 422)
    signal = Signal.objects.get(messages__text=TRAPPED)
    assert (signal.is_open, signal.urgency) == (True, Urgency.HIGH)
    assert signal.messages.get(text=TRAPPED).is_unread


def test_lowering_an_emergency_is_logged_with_who_did_it(crew):
    triage.triage_signal(signal=receive(crew, TRAPPED), user=crew.phone, changes={"urgency": "0"})
    assert (crew.room.entries.get().written_by, Signal.objects.get().unread_since) == (crew.phone, None)


def test_merging_an_emergency_into_a_denied_signal_reopens_it(crew):
    denied = receive(crew, "Le pont est coupé")
    deny(crew, denied)
    kept = membership.merge_signals(signal=receive(crew, TRAPPED), other=denied, user=crew.checker)
    kept.refresh_from_db()
    assert (kept.is_open, kept.urgency, kept.unread_since is not None) == (True, Urgency.HIGH, True)


def test_the_optional_model_raises_unread_messages_once(crew, monkeypatch):
    batches = []
    monkeypatch.setattr(screening, "_screened", set())
    monkeypatch.setattr(detector, "has_model", lambda: True)
    monkeypatch.setattr(detector, "detect_with_model", lambda texts: batches.append(texts) or [True] * len(texts))
    unread, read = receive(crew, "La déchetterie ouvre-t-elle ?"), receive(crew, "Un lampadaire est éteint")
    triage.mark_signal_read(signal=read, user=crew.phone)
    assert [screening.screen_recent_texts() for _round in range(2)] == [1, 0]
    assert (list(Signal.objects.filter(urgency=Urgency.HIGH)), len(batches)) == ([unread], 1)


def test_texts_are_screened_again_after_the_model_failed(crew, monkeypatch):
    results = [[True], None]
    monkeypatch.setattr(screening, "_screened", set())
    monkeypatch.setattr(detector, "has_model", lambda: True)
    monkeypatch.setattr(detector, "detect_with_model", lambda texts: results.pop())
    receive(crew, "La déchetterie ouvre-t-elle ?")
    assert [screening.screen_recent_texts() for _round in range(2)] == [0, 0]
    cache.delete(screening.FAILED_KEY)
    assert (screening.screen_recent_texts(), Signal.objects.get().urgency) == (1, Urgency.HIGH)


def test_emergencies_of_different_households_are_never_one_signal(crew):
    text = "Ma mère est coincée dans sa maison, l'eau entre, venez la chercher"
    places = ["6 rue de la Monnaie", "", "rue de la Monnaie", "6 rue Neuve", "6 rue de la Monnaie"]
    signals = [receive(crew, text, Origin.RESIDENT, place=place, is_urgent=True) for place in places]
    assert len(set(signals)) == 4 and signals[0] == signals[-1]


def test_a_message_whose_address_is_corrected_leaves_its_group(crew):
    first = receive(crew, TRAPPED, Origin.RESIDENT, place="12 rue des Tanneurs")
    receive(crew, TRAPPED, Origin.RESIDENT, place="12 rue des Tanneurs")
    membership.correct_message(
        message=first.messages.latest("pk"), text=TRAPPED, place="21 rue Neuve", lat=None, lon=None
    )
    found = Signal.objects.order_by("pk").values_list("place", "messages_count", "urgency")
    assert list(found) == [("12 rue des Tanneurs", 1, 2), ("21 rue Neuve", 1, 2)]


def test_a_task_reaches_its_role_and_follows_a_corrected_address(crew, agent, monkeypatch):
    contact = Contact.objects.create(
        purpose="directory", email="barque@example.org", consent_at=clock.now(), keep_until=clock.today()
    )
    monkeypatch.setattr(tasks, "find_role_contacts", lambda role, place: [contact] if role == "Logistique" else [])
    signal = receive(crew, "Bébé coincé", Origin.RESIDENT, place="3 rue des Lilas", is_urgent=True)
    triage.assign_task(signal=signal, user=crew.mayor, title="Barque", to="Logistique")
    url = f"/room/{crew.room.pk}/signals/{signal.pk}/"
    assert "prévenez vous-même" not in agent.get(url).text
    section = plans.section(plans.plan(crew.room.situation.territory))
    section.persons.create(
        town=section.plan.territory,
        function="Logistique",
        public_phone="04 65 71 00 02",
        contact=contact,
        checked_on=clock.today(),
    )
    contact.emails.update(next_at=None)
    assert "tel:0465710002" in agent.get(url).text
    message = signal.messages.get()
    membership.correct_message(message=message, text=message.text, place="33 chemin des Oliviers", lat=None, lon=None)
    assert ["33 chemin" in email.once["detail"] for email in contact.emails.all()] == [False, True]
    assert "33 chemin des Oliviers" in signal.tasks.get().detail
    triage.assign_task(signal=signal, user=crew.mayor, title="Ambulance", to="Secours")
    assert "prévenez vous-même" in agent.get(url).text


def test_an_urgent_note_of_the_log_is_followed_as_a_signal(crew, agent):
    for _submission in range(2):
        data = {"uid": "01890000-0000-7000-8000-000000000001", "text": "Trois enfants rue Haute", "priority": "1"}
        assert agent.post(f"/room/{crew.room.pk}/log/", data).status_code == 302
    assert list(Signal.objects.values_list("title", "urgency", "messages_count")) == [("Trois enfants rue Haute", 2, 1)]
