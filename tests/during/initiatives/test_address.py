"""An address entered in the fiche form is geocoded, or offered as a choice with the input preserved."""

from typing import Any

import pytest
from django.test import Client

from boucle.during.initiatives.forms import InitiativeForm
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, addresses
from tests.factories import initiatives as initiatives_factories

pytestmark = pytest.mark.django_db
PROPOSE = "/t/metropole-de-lyon/propose/"
REPUBLIQUE = (45.772, 4.882)


@scenes.scene
def lyon() -> Territory:
    home = initiatives_factories.metropole()
    addresses.load()
    return Territory.objects.get(pk=home.pk)


def send(client: Client, **changes: Any) -> tuple[int, str]:
    entered = initiatives_factories.build_form_data(**{"commune": "", "point": "", **changes})
    answer = client.post(PROPOSE, entered, headers={"accept-language": "fr"})
    return answer.status_code, answer.content.decode()


def get_stored_location() -> tuple[str, str, float | None, float | None]:
    row = Contribution.objects.get()
    return row.address, row.territory.name, row.lat, row.lon


def test_an_unambiguous_address_gives_the_point_and_the_commune(lyon: Territory, client: Client) -> None:
    assert send(client, address="3 r. de la republique")[0] == 200
    assert get_stored_location() == ("3 r. de la republique", "Villeurbanne", *REPUBLIQUE)


def test_an_ambiguous_address_offers_a_choice(lyon: Territory, client: Client) -> None:
    status, html = send(client, address="10 rue gambeta", title="Soupe au garage")
    assert status == 422
    assert not Contribution.objects.exists()
    assert 'value="10 rue gambeta"' in html
    assert 'value="Soupe au garage"' in html
    label = "10 Rue Gambetta, 69100 Villeurbanne"
    assert f'name="spot" value="{label}"' in html
    assert send(client, address="10 rue gambeta", spot=label)[0] == 200
    assert get_stored_location() == ("10 Rue Gambetta", "Villeurbanne", 45.778, 4.888)


def test_the_entered_address_can_be_stored_without_a_point(lyon: Territory, client: Client) -> None:
    assert send(client, address="10 rue gambeta", commune="Bron", spot="-")[0] == 200
    assert get_stored_location() == ("10 rue gambeta", "Bron", None, None)


def test_the_name_of_a_hall_is_not_lost_by_a_choice(lyon: Territory, client: Client) -> None:
    entered = "Salle Hugo, 10 rue gambetta"
    assert send(client, address=entered, spot="10 Rue Gambetta, 69100 Villeurbanne")[0] == 200
    assert get_stored_location() == (entered, "Villeurbanne", 45.778, 4.888)


def test_a_pin_put_by_hand_wins(lyon: Territory, client: Client) -> None:
    assert send(client, address="3 rue de la République", point="45.7344, 4.9117")[0] == 200
    assert get_stored_location() == ("3 rue de la République", "Bron", 45.7344, 4.9117)


def test_an_import_geocodes_unambiguous_addresses_and_rejects_nothing(lyon: Territory) -> None:
    for address, point in (("3 rue de la République", REPUBLIQUE), ("10 rue gambetta", (None, None))):
        form = InitiativeForm(
            {**initiatives_factories.build_form_data(), "commune": "", "point": "", "address": address}, territory=lyon
        )
        assert form.is_valid(), form.errors
        assert (form.content()["lat"], form.content()["lon"]) == point


def test_a_corrected_address_moves_its_point(lyon: Territory) -> None:
    before = {"address": "10 rue Gambetta", "point": "45.778, 4.888"}
    entered = {
        **initiatives_factories.build_form_data(),
        "commune": "",
        "point": before["point"],
        "address": "3 rue de la République",
    }
    form = InitiativeForm(entered, territory=lyon, initial=before)
    assert form.is_valid(), form.errors
    assert (form.content()["lat"], form.content()["lon"]) == REPUBLIQUE


def test_only_the_site_administrator_is_told_that_address_data_is_missing(client: Client) -> None:
    place = initiatives_factories.metropole()
    output, page = "les adresses ne sont pas chargées", PROPOSE
    assert output not in client.get(page).content.decode()
    client.force_login(accounts.stranger())
    assert output not in client.get(page).content.decode()
    client.force_login(accounts.coordinator(place))
    assert output in client.get(page).content.decode()
    addresses.load()
    assert output not in client.get(page).content.decode()
