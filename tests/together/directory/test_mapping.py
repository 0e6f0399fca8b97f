"""The map of actors: roles, links and gaps, private until consent is recorded."""

from datetime import timedelta
from typing import Any

import pytest
from django.db import IntegrityError, transaction
from django.test import Client

from boucle.before.town.models import Role
from boucle.foundation.accounts.models import User
from boucle.foundation.actors.actions import retention
from boucle.foundation.actors.models import Actor, Relation, Stakeholder
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contribution
from boucle.together.directory.mapping import queries
from tests import scenes
from tests.factories import accounts, actors, contributions, search
from tests.roles import read_main
from tests.together.directory.meeting_pages_helpers import path_in_mail

pytestmark = pytest.mark.django_db
CONSENT = {"presentation": "Pharmacienne.", "note": "Par téléphone, le 3 mars", "agrees": "on"}


@scenes.scene
def user() -> User:
    return accounts.coordinator(actors.place())


@pytest.fixture
def url(client: Client, user: User) -> str:
    client.force_login(user)
    return f"/t/{actors.place().slug}/actors/map/"


def add(client: Client, url: str, name: str, **values: str) -> int:
    assert client.post(f"{url}new/", {"name": name, "role": "company", **values}).status_code == 302
    return Stakeholder.objects.get(name=name).pk


def test_gaps_name_missing_types_cut_off_groups_and_idle_actors(
    client: Client, url: str, django_assert_num_queries: Any
) -> None:
    a, b, c, d, e = (add(client, url, name, during="Livre") for name in "ABCDE")
    add(client, url, "F")
    for source, target in ((a, b), (b, a), (b, c), (d, e)):
        client.post(f"{url}links/", {"source": source, "target": target, "relation": "works_with"})
    assert Relation.objects.count() == 3
    gaps = read_main(client.get(f"{url}gaps/")).get("region", "Manques à combler").names("listitem")
    assert gaps[0] == "Avant la crise Personne n’a de rôle"
    assert "association" in gaps[1] and "entreprise" not in gaps[1]
    assert gaps[3:] == [
        "E, D Aucun lien avec le reste de la cartographie",
        "F Aucun lien avec un autre acteur",
        "F Aucun rôle, dans aucune phase",
    ]
    place = actors.place()
    with django_assert_num_queries(3):
        queries.build_figure(queries.load_map(place))
    assert client.get(f"{url}document/odt/").content.startswith(b"PK")
    client.post(f"{url}links/{Relation.objects.get(source=d).pk}/remove/")
    client.post(f"{url}{a}/remove/")
    assert [str(each) for each in Relation.objects.all()] == ["B travaille avec C"]


def test_duplicates_and_links_to_oneself_are_refused(client: Client, url: str) -> None:
    pk = add(client, url, "Régie")
    assert "figure déjà" in client.post(f"{url}new/", {"name": "REGIE", "role": "company"}).text
    assert (
        "deux acteurs différents"
        in client.post(f"{url}links/", {"source": pk, "target": pk, "relation": "alerts"}).text
    )
    with pytest.raises(IntegrityError), transaction.atomic():
        Relation.objects.create(source_id=pk, target_id=pk, type="alerts")


def test_an_actor_is_private_until_consent_then_claims_their_profile(client: Client, url: str) -> None:
    pk = add(client, url, "Inès Carrel", is_person="on", during="Garde la clé")
    assert client.post(f"{url}{pk}/consent/", CONSENT | {"agrees": ""}).status_code == 422
    assert not Contribution.objects.exists()
    for _twice in range(2):
        client.post(f"{url}{pk}/consent/", CONSENT | {"email": "ines@acteurs.example"})
    assert not Actor.objects.get().is_shared
    search.work()
    public = Client().get(url.removesuffix("map/")).text
    assert "Inès Carrel" in public and "Garde la clé" not in public
    assert CONSENT["note"] in client.get(f"{url}{pk}/").text
    Client().post(path_in_mail("actor") + "leave/")
    assert not Stakeholder.objects.get().is_listed


def test_a_coordinator_withdraws_only_the_consent_recorded_on_the_map(client: Client, url: str) -> None:
    actors.tied(actors.researcher("Labo"), actors.actor("Régie"))
    rows = [add(client, url, name, profile=name) for name in ("Labo", "Régie")] + [add(client, url, "Pharmacie")]
    client.post(f"{url}{rows[2]}/consent/", CONSENT)
    for pk in rows:
        client.post(f"{url}{pk}/withdraw/")
    assert {str(each): each.contribution.is_public for each in Actor.objects.all()} == {"Labo": True, "Régie": True}
    assert "Labo travaille avec Régie" in client.get(f"{url}links/").text


def test_another_towns_coordinator_sees_nothing(client: Client, url: str) -> None:
    pk, other = add(client, url, "Pharmacie"), actors.place("Oullins")
    client.force_login(accounts.coordinator(other))
    assert {client.get(url + page).status_code for page in ("", "gaps/", "links/", f"{pk}/", "document/pdf/")} == {403}
    assert client.get(f"/t/{other.slug}/actors/map/{pk}/").status_code == 404


def test_only_people_expire(client: Client, url: str) -> None:
    add(client, url, "Inès Carrel", is_person="on")
    add(client, url, "Pharmacie")
    assert retention.purge_mapped_people() == 0
    with clock.freeze(clock.now() + retention.MAPPED_PERSON_RETENTION + timedelta(days=2)):
        retention.purge_mapped_people()
    assert Stakeholder.objects.get().name == "Pharmacie"


def test_a_mapped_actor_can_be_phoned(client: Client, url: str) -> None:
    add(client, url, "Régie", phone="04 65 71 00 01")
    assert 'href="tel:0465710001"' in client.get(url).text


def test_the_towns_contacts_are_on_the_map_and_their_number_is_kept_once(client, url):
    contact = Role.objects.create(town=actors.place(), function="Croix-Rouge", public_phone="04 65 71 00 01")
    form = f"{url}new/?contact={contact.pk}"
    assert form in client.get(url).text
    page = client.get(form).text
    assert 'value="Croix-Rouge"' in page and 'name="phone"' not in page
    client.post(form, {"name": "Unité locale", "role": "association", "during": "Tient le centre"})
    assert Role.objects.update(public_phone="04 65 71 00 02") == 1
    rows = queries.load_map(actors.place()).rows
    assert [(actor.name, actor.phone) for actor, _contact in rows] == [("Unité locale", "04 65 71 00 02")]


def test_a_mapped_organisation_joins_the_contacts_but_not_the_call_order(client, url):
    add(client, url, "Pharmacie", phone="04 65 71 00 01")
    add(client, url, "Une voisine", is_person="on")
    assert list(Role.objects.values_list("function", "public_phone", "rank")) == [("Pharmacie", "04 65 71 00 01", None)]


def test_another_towns_contact_is_not_read(client, url):
    contact = Role.objects.create(town=contributions.commune("Oullins"), function="Croix-Rouge")
    assert "Croix-Rouge" not in client.get(f"{url}new/?contact={contact.pk}").text + client.get(url).text
