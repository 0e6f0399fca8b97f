"""Phone numbers in mutual aid: checked without holding anybody up, and one person whatever the spelling."""

import pytest
from django.test import Client
from django.utils.crypto import salted_hmac

from boucle.during.mutual_aid.models import Need, RegisteredPerson, SuspendedContact
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.forms import PersonForm
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.during.mutual_aid.volunteers import actions as volunteers_actions
from boucle.foundation.core import clock
from boucle.foundation.guard.forms import sign_timestamp
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, mutual_aid

CALM = {"text": "Monter mes courses", "theme": "manger"}


@scenes.scene
def place() -> Territory:
    return mutual_aid.place()


@pytest.mark.parametrize(
    ("phone", "error"), [("07 00 00 17", "Ce numéro est incomplet"), ("demander à la gardienne", "en chiffres")]
)
def test_an_invalid_number_is_refused_except_in_an_emergency(place, client, phone, error):
    path, data = f"/t/{place.slug}/neighbours/ask/", {**CALM, "phone": phone, "stamp": sign_timestamp()}
    response = client.post(path, data)
    assert response.status_code == 422 and error in response.text and f'value="{phone}"' in response.text
    mutual_aid.read(client, path, **data, in_danger="yes")
    assert phone in Need.objects.get().danger_text


def test_an_agent_is_warned_of_an_incomplete_number_but_not_blocked(place, client):
    client.force_login(accounts.coordinator(place))
    page = mutual_aid.read(client, f"/t/{place.slug}/neighbours/board/new/", **CALM, has_agreed="on", phone="04 65")
    assert "semble incomplet" in page and Need.objects.get().contribution.contacts.get().phone == "04 65"


def test_a_stored_invalid_number_does_not_block_a_correction(place):
    _need, secret = mutual_aid.need(place, phone="voir ma fille")
    mutual_aid.read(Client(), f"/neighbours/need/{secret}/revise/", **CALM, phone="voir ma fille")
    assert Need.objects.get().contribution.text == CALM["text"]
    data = {"name": "Ida Roux", "phones": "04 65 71 20 1, 06 39 98 00 01"}
    assert PersonForm(data, territory=Territory(country="FR"), initial={"phones": "04 65 71 20 1"}).is_valid()
    assert not PersonForm(data, territory=Territory(country="FR")).is_valid()


def test_a_request_repeated_with_another_spelling_is_one_need(place):
    first, second, third = (
        mutual_aid.need(place, phone=phone)[0] for phone in ("06 39 98 00 01", "33 6 39 98 00 01", "06 39 98 00 02")
    )
    assert first == second != third


@pytest.mark.parametrize(
    ("country", "spellings"),
    [("FR", ("0690 00 00 12", "+590 690 00 00 12")), ("BE", ("0470/00.00.15", "+32 (0)470 00 00 15"))],
)
def test_two_spellings_are_one_person_in_the_register(place, country, spellings):
    place.country = country
    people = [ListedPerson("Ida Roux", phones=(phone,)) for phone in spellings]
    register_actions.import_people(territory=place, user=accounts.coordinator(place), people=people)
    assert RegisteredPerson.objects.get().phones == [spellings[0]]


def test_a_suspended_volunteer_is_recognised_by_either_of_two_numbers(place):
    offer, _secret = mutual_aid.offer(place, phone="04 65 71 00 01 / 0639989001")
    volunteers_actions.suspend(offer=offer, user=None, reason="Signalé")
    assert mutual_aid.offer(place, phone="+33 6 39 98 90 01")[0].suspended_at
    assert not mutual_aid.offer(place)[0].suspended_at


@pytest.mark.parametrize(
    ("hashed", "phone"),
    [
        ("+33639989001", "33 6 39 98 90 01"),
        ("+33690000012", "+590 690 00 00 12"),
        ("+3333639989001", "06 39 98 90 01"),
        ("+330639989001", "06 39 98 90 01"),
    ],
)
def test_a_digest_stored_by_an_earlier_version_still_matches(place, hashed, phone):
    digest = salted_hmac("boucle.suspension", hashed, algorithm="sha256").hexdigest()
    SuspendedContact.objects.create(digest=digest, created_at=clock.now())
    assert mutual_aid.offer(place, phone=phone)[0].suspended_at
