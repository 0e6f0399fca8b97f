"""Le Plan-de-la-Tour has no address base when a fire evacuates four streets and keeps two indoors."""

from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse

from boucle.during.cases.models import Case
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.shelters.actions import opening
from boucle.foundation.core import sms
from boucle.foundation.territories.addresses import actions as addresses_actions
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.during.crisis.orders.wildfire import (
    ARNAUD,
    BLANC,
    CASE,
    DUTCH,
    EVACUATED,
    GARCIA,
    GERMAN,
    MARTIN,
    NGUYEN,
    Night,
    take_texts,
)
from tests.factories import orders
from tests.html_forms import submit
from tests.sweeps import channels

pytestmark = [pytest.mark.essential, pytest.mark.shared, pytest.mark.usefixtures("gateway")]


@pytest.fixture
def night(db):
    return Night()


def test_each_mobile_gets_its_own_order_alone(night):
    texts = night.give_both()
    said = [channels.read(texts[each]) for each in (MARTIN, BLANC, ARNAUD, NGUYEN, GARCIA)]
    assert said == ["leave", "leave", "stay", "stay", "unsure"]
    assert channels.read_script(night.mayor, night.find("Henriette Bonnet")) == "stay"
    assert channels.read_public_check(night.place, "12 av des Lauriers") == "stay"


def test_a_message_gives_the_instruction_then_the_readers_street_in_their_language(night):
    texts = night.give_both()
    assert texts[MARTIN].index("Quittez") < texts[MARTIN].index("chemin des Arbousiers")
    assert "Muy" not in texts[MARTIN]
    assert ("Verlassen Sie" in texts[GERMAN], "Verlaat" in texts[DUTCH]) == (True, True)
    assert max(sms.measure_message(each).texts for each in texts.values()) <= 2


def test_the_phone_script_has_the_words_of_the_message_and_the_households_own_street(night):
    night.give(EVACUATED, steps="Passez par le stade.")
    script = channels.get_script(night.mayor, night.find("Paul Martin"))
    assert all(each in script for each in ("Quittez la zone", "chemin des Arbousiers", "Passez par le stade."))
    assert "Muy" not in script


def test_free_text_without_a_translation_follows_the_standard_phrases_as_written(night):
    night.give(EVACUATED, steps="Passez par le stade.")
    text = take_texts()[GERMAN]
    assert text.index("Verlassen Sie") < text.index("Passez par le stade.")


def test_loading_the_base_releases_people_and_tells_only_them(night):
    night.give_both()
    assert night.find("Jeanne Petit").is_unlocated
    addresses_actions.load_addresses(paths=[CASE / "adresses-83.csv"])
    texts = take_texts()
    assert channels.read(texts[GARCIA]) == "none"
    assert not texts.keys() & {MARTIN, ARNAUD, NGUYEN}
    assert not Case.objects.filter(name="Jeanne Petit", is_unlocated=True)
    assert not night.find("Paul Martin").is_unlocated


def test_a_members_lives_outside_is_kept_when_a_street_is_added(night):
    night.give_both()
    case = night.find("Jeanne Petit")
    submit(night.mayor, reverse("crisis:party", args=[case.situation_id, case.pk]), "Habite hors de la zone")
    night.give("rue des Oliviers", zone=night.evacuation)
    assert night.find("Jeanne Petit").instruction == ""
    assert channels.read(take_texts()[NGUYEN]) == "leave"


def test_a_partial_return_gives_one_instruction_each(night):
    night.give_both()
    night.give("rue des Oliviers", zone=night.evacuation)
    take_texts()
    orders.order_return(night.mayor, night.evacuation, ["chemin des Arbousiers", "rue des Oliviers"])
    texts = take_texts()
    assert (channels.read(texts[MARTIN]), channels.read(texts[NGUYEN]), BLANC in texts) == ("return", "stay", False)


def test_get_ready_becomes_an_evacuation_in_one_step(night):
    zone = night.give(EVACUATED, kind="ready")
    assert channels.read(take_texts()[BLANC]) == "ready"
    assert not Case.objects.filter(instruction="leave")
    page = reverse("crisis:zone", args=[zone.room_id, zone.pk])
    review = submit(night.mayor, page, "Évacuer maintenant", follow=True)
    submit(night.mayor, review, approve="", override_reason="Seul de garde")
    assert channels.read(take_texts()[BLANC]) == "leave"
    assert night.find("Georges Blanc").instruction == "leave"
    assert "Préparez-vous" not in Client().get(f"/t/{night.place.slug}/").text


def test_a_condition_names_every_street_or_says_that_there_are_others(night):
    zone = night.give(EVACUATED)
    text = take_texts()[GARCIA]
    assert all(each in text for each in EVACUATED.splitlines())
    night.give(
        "\n".join(
            f"avenue du Maréchal {name}" for name in "Foch Juin Joffre Leclerc Ney Murat Lannes Davout Soult".split()
        ),
        zone=zone,
    )
    text = take_texts()[GARCIA]
    assert "ou une autre rue de la liste" in text and sms.measure_message(text).texts == 2


@pytest.mark.parametrize("kind", ["evacuated", "confined", "ready"])
def test_an_order_and_its_end_fit_in_two_sms_in_every_language(night, kind):
    street = "avenue du Maréchal de Lattre de Tassigny"
    numbers = {f"+3363998107{at}": code for at, (code, _name) in enumerate(phrases.list_languages(("fr", "en")))}
    for number, language in numbers.items():
        subscribe(night.crew, number, address=f"4 {street}", language=language)
    draft = opening.ShelterDraft("Salle polyvalente Frédéric-Mistral", "2 place Foch")
    shelter, _is_new = opening.open_shelter(room=night.crew.room, user=night.crew.mayor, draft=draft, form_key=uuid4())
    zone = night.give(street, kind=kind, **({"shelter": f"shelter-{shelter.pk}"} if kind == "evacuated" else {}))
    given = take_texts()
    orders.order_return(night.mayor, zone)
    ended = take_texts()
    assert {sms.measure_message(texts[each]).texts for texts in (given, ended) for each in numbers} <= {1, 2}
    assert all("Tassigny" in given[each] for each in numbers)
    assert ("Mistral" in given["+33639981070"]) == (kind == "evacuated")
