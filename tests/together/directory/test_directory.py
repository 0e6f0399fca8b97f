"""The directory: present oneself, be found, leave; open data by agreement only."""

import csv
import io
import json
import re
from typing import Any

import pytest
from django.core import mail
from django.test import Client

from boucle.foundation.actors.actions import submission
from boucle.foundation.actors.models import Actor
from boucle.foundation.core import clock
from boucle.foundation.guard import forms as guard_forms
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, actors, contributions, search, territories
from tests.html_forms import read_form, submit
from tests.roles import read_main
from tests.together.directory.directory_helpers import plain, read

pytestmark = pytest.mark.django_db


@scenes.scene
def place() -> Territory:
    return actors.place()


def build_form_data(**changes: Any) -> dict[str, Any]:
    """Build form data that passes the anti-robot delay."""
    earlier = str(int(clock.now().timestamp()) - 60)
    sent = {
        "who": "person",
        "title": "Léa Pré",
        "role": "resident",
        "text": "Je tiens la liste des voisins.",
        "knows": "Les voisins de mon immeuble.",
        "knows_themes": ["liens"],
        "seeks_themes": ["eau"],
        "email": "lea@acteurs.example",
        "phone": "0465710000",
        "agrees": "on",
        "stamp": guard_forms.TIMESTAMP_SIGNER.sign(earlier),
    }
    return {**sent, **changes}


def present(place: Territory, status: int = 200, **changes: Any) -> str:
    contributions.theme()
    answer = Client().post(f"/t/{place.slug}/actors/present/", build_form_data(**changes))
    assert answer.status_code == status
    return plain(answer.content.decode())


def names(place: Territory, query: str = "") -> list[str]:
    html = read(f"/t/{place.slug}/actors/{query}")
    return [link.name for link in read_main(html).all("link") if link["href"].startswith("/a/")]


def test_anybody_presents_themselves_without_an_account(place: Territory) -> None:
    html = present(place)
    actor = Actor.objects.select_related("contribution").get()
    row = actor.contribution
    assert (row.title, row.state, actor.is_person, actor.role, actor.is_shared) == (
        "Léa Pré",
        "proposed",
        True,
        "resident",
        False,
    )
    assert actor.agreed_at is not None
    assert row.reference in html and "/actor/" in html
    messages_jobs.send_due()
    assert [email.to for email in mail.outbox] == [["lea@acteurs.example"]]


def test_an_address_stays_apart_from_what_is_shown(place: Territory) -> None:
    present(place)
    row = Actor.objects.get().contribution
    assert list(Contact.objects.values_list("email", "phone")) == [("lea@acteurs.example", "0465710000")]
    contributions.advance_to_state(row, State.PUBLISHED, rules.SYSTEM)
    search.work()
    for path in (f"/t/{place.slug}/actors/", f"/a/{row.reference}/", f"/t/{place.slug}/actors/?format=json"):
        html = read(path)
        assert "lea@acteurs.example" not in html and "0465710000" not in html


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"agrees": ""}, "cochez cette case"),
        ({"who": ""}, "Indiquez si vous présentez une organisation ou vous-même"),
        ({"address": "12 rue du Pré"}, "Pour une personne, seule la commune est affichée"),
        ({"point": "45.733, 4.913"}, "Pour une personne, seule la commune est affichée"),
        ({"knows": "", "knows_themes": [], "seeks_themes": []}, "Indiquez au moins une compétence"),
        ({"knows_themes": ["magie"]}, "Un thème est inconnu ici"),
        ({"role": "reine"}, "Léa Pré"),
        ({"commune": "Atlantis"}, "Atlantis"),
    ],
)
def test_an_invalid_form_shows_errors_and_preserves_the_input(
    place: Territory, changes: dict[str, Any], expected: str
) -> None:
    html = present(place, status=422, **changes)
    assert expected in html
    assert 'value="Léa Pré"' in html and "Je tiens la liste des voisins." in html
    assert Actor.objects.count() == 0


def test_the_same_form_sent_twice_makes_one_actor(place: Territory) -> None:
    for _time in range(2):
        present(place, key="0190c1d2-0000-7000-8000-000000000002")
    assert Actor.objects.count() == 1


def test_who_waits_for_a_referent_is_seen_by_referents_only(place: Territory) -> None:
    row = actors.actor(state=State.PROPOSED).contribution
    read(f"/a/{row.reference}/", status=404)
    client = Client()
    client.force_login(accounts.coordinator(place))
    assert "Régie des eaux" in read(f"/a/{row.reference}/", client=client)


def test_a_referent_sees_what_was_agreed_to(place: Territory) -> None:
    client = Client()
    client.force_login(accounts.coordinator(place))
    agreed = actors.actor("Léa Pré", state=State.PROPOSED, is_person=True, knows_themes=["liens"]).contribution
    html = read(f"/moderation/{agreed.reference}/", client=client)
    assert "pour paraître dans l’annuaire. Pas de diffusion en données ouvertes." in html
    assert "Ne pas rester seul" in html
    silent = contributions.proposed(place, kind="actor", is_person=True, agrees=False).contribution
    assert "sa page ne peut pas être publiée" in read(f"/moderation/{silent.reference}/", client=client)


def test_the_list_is_searched_by_text_role_and_themes(place: Territory) -> None:
    actors.researcher("Équipe Eaux", seeks="Un terrain de mesure.")
    actors.practitioner("Régie des eaux", offers="Nos relevés de pression.")
    actors.actor("Voisins du Fort", role="association", offers_themes=["chaleur"])
    search.work()
    assert names(place) == ["Voisins du Fort", "Régie des eaux", "Équipe Eaux"]
    assert names(place, "?q=relevés") == ["Régie des eaux"]
    assert names(place, "?role=researcher") == ["Équipe Eaux"]
    assert names(place, "?cherche=eau") == ["Équipe Eaux"]
    assert names(place, "?offre=eau") == ["Régie des eaux"]
    assert names(place, "?sait=soins&cherche=eau") == ["Équipe Eaux"]
    assert names(place, "?offre=animaux") == []
    assert "Personne ne correspond, pour l’instant" in read(f"/t/{place.slug}/actors/?offre=animaux")


def test_the_map_is_equal_to_the_list_and_places_people_by_commune_only(place: Territory) -> None:
    actors.actor("Régie des eaux", lat=45.74, lon=4.92)
    actors.actor("Léa Pré", is_person=True)
    search.work()
    html = read(f"/t/{place.slug}/actors/")
    pins = re.findall(r'aria-label="Acteur (\d) : ([^"]+)"', html)
    assert pins == [("1", "Léa Pré"), ("2", "Régie des eaux")]
    assert names(place) == [name for _number, name in pins]


def test_a_distance_is_shown_for_a_precise_location_not_for_a_commune_centre(place: Territory) -> None:
    actors.actor("Régie des eaux", lat=45.74, lon=4.92)
    search.work()
    here = f"/t/{place.slug}/actors/"
    assert re.search(r"Bron, à [\d,]+ k?m", read(f"{here}?lat=45.7344&lon=4.91"))
    assert re.search(r"Bron, à [\d,]+ k?m", read(f"{here}?ou=Bron")) is None


def test_the_table_of_the_page_is_the_one_that_a_spreadsheet_opens(place: Territory) -> None:
    actors.actor("Régie des eaux")
    search.work()
    assert re.search(r'href="[^"]*format=csv[^"]*tableur=1[^>]*>CSV', read(f"/t/{place.slug}/actors/"))


def test_an_empty_directory_invites(place: Territory) -> None:
    assert "Personne ne s’est encore présenté" in read(f"/t/{place.slug}/actors/")
    assert "Aucun lien encore" in read(f"/t/{place.slug}/actors/ties/")
    read("/t/nulle-part/actors/", status=404)
    read("/t/nulle-part/actors/present/", status=404)
    read("/t/nulle-part/actors/ties/", status=404)


def test_a_list_takes_as_many_queries_whatever_its_length(place: Territory, django_assert_max_num_queries: Any) -> None:
    for number in range(12):
        actors.actor(f"Fontaine {number}", knows_themes=["eau"])
    search.work()
    with django_assert_max_num_queries(14):
        assert len(names(place)) == 12


def test_a_person_is_exported_as_open_data_only_if_they_agreed_to_that_too(place: Territory) -> None:
    shown = actors.actor("Léa Pré", is_person=True)
    shared = actors.actor("Oscar Dubois", is_person=True, is_shared=True, knows_themes=["soins", "eau"])
    actors.actor("Régie muette")
    actors.actor("Régie des eaux", is_shared=True)
    search.work()
    whole = {"Oscar Dubois", "Régie des eaux"}
    assert len(names(place)) == 4
    found = list(csv.DictReader(io.StringIO(read(f"/t/{place.slug}/actors/?format=csv"))))
    assert {row["title"] for row in found} == whole
    assert [row["knows_themes"] for row in found if row["title"] == "Oscar Dubois"] == ["eau,soins"]
    for path in (
        f"/t/{place.slug}/actors/?format=json",
        f"/t/{place.slug}/actors/?format=geojson",
        f"/t/{place.slug}/actors/?format=atom",
        f"/t/{place.slug}/actors/?format=json&donnees=0",
        f"/t/{place.slug}/search/?format=json",
        f"/t/{place.slug}/search/?format=csv&quoi=actor",
        f"/t/{place.slug}/search/?format=geojson",
        f"/t/{place.slug}/search/?format=atom",
        f"/api/v1/fiches?territory={place.slug}&kind=actor",
        f"/api/v1/fiches?territory={place.slug}&kind=actor&format=csv",
    ):
        text = read(path)
        assert {name for name in (*whole, "Léa Pré", "Régie muette") if name in text} == whole, path
    assert '"total":2' in read(f"/t/{place.slug}/actors/?format=json")
    read(f"/api/v1/fiches/{shown.contribution.reference}", status=404)
    assert "Oscar Dubois" in read(f"/api/v1/fiches/{shared.contribution.reference}")


def test_revoking_open_data_consent_is_immediate(place: Territory) -> None:
    actor, secret = actors.create_actor("Léa Pré", is_person=True, is_shared=True)
    search.work()
    client = Client()
    assert "Léa Pré" in read(f"/t/{place.slug}/actors/?format=csv")
    answer = client.post(f"/actor/{secret}/share/", {"shared": "0"})
    assert answer.status_code == 302
    assert "Léa Pré" not in read(f"/t/{place.slug}/actors/?format=csv")
    assert "Léa Pré" in read(f"/a/{actor.contribution.reference}/")


def test_whoever_leaves_is_found_nowhere(place: Territory) -> None:
    actor, secret = actors.create_actor("Léa Pré", is_person=True, is_shared=True)
    search.work()
    assert "Quitter l’annuaire ?" in read(f"/actor/{secret}/leave/")
    assert Client().post(f"/actor/{secret}/leave/").status_code == 302
    search.work()
    assert names(place) == []
    read(f"/a/{actor.contribution.reference}/", status=404)
    assert "Vous avez quitté l’annuaire" in read(f"/actor/{secret}/")
    assert Client().post(f"/actor/{secret}/return/").status_code == 302
    assert "Un référent lit votre page" in read(f"/actor/{secret}/")


def test_an_edit_stays_pending_behind_the_published_version(place: Territory) -> None:
    actor, secret = actors.create_actor("Régie des eaux", knows="Les pompes.")
    page = Client().get(f"/actor/{secret}/revise/")
    assert "Les pompes." in page.text and "agrees" not in page.text
    changed = {"title": "Régie des eaux", "text": "Trois réservoirs.", "knows": "Les vannes."}
    without_role = read_form(page, "seen") | changed | {"role": ""}
    assert Client().post(f"/actor/{secret}/revise/", without_role).status_code == 422
    assert submit(Client(), page, **changed, who="organisation", role="practitioner").status_code == 302
    assert "Les pompes." in read(f"/a/{actor.contribution.reference}/")
    lifecycle_actions.publish(contribution=actor.contribution, by=rules.Principal(user=accounts.coordinator(place)))
    page = read(f"/a/{actor.contribution.reference}/")
    assert "Les vannes." in page and "Les pompes." not in page


def test_a_page_shows_mutually_confirmed_ties(place: Territory) -> None:
    one, other = actors.researcher(), actors.practitioner()
    actors.tied(one, other[0], actors.theme("eau"))
    for actor, partner in ((one[0], "Régie des eaux"), (other[0], "Équipe Eaux et sociétés")):
        assert partner in read(f"/a/{actor.contribution.reference}/")
    chart = read(f"/t/{place.slug}/actors/ties/")
    assert "1 lien entre 2 acteurs, dont 1 entre recherche et terrain." in chart
    assert len(re.findall(r'<path d="[^"]+" class="l-ink"', chart)) == 1
    assert '<th scope="row">Équipe Eaux et sociétés</th><td>Régie des eaux</td><td>Trouver de l’eau</td>' in chart


def test_a_private_page_opens_to_nobody_else(place: Territory) -> None:
    actor = actors.actor()
    read("/actor/un-secret-faux/", status=410)
    client = Client()
    client.force_login(accounts.coordinator(place))
    assert client.get(f"/actor/{actor.contribution.reference}/").status_code == 410


def test_a_member_finds_their_private_page_by_their_account(place: Territory) -> None:
    user = accounts.referent(place)
    content = contributions.content(place, "actor", title="Référente de Bron", address="", knows_themes=["eau"])
    made = submission.submit_actor(territory=place, content=content, by=rules.Principal(user=user))
    contributions.advance_to_state(made.contribution, State.PUBLISHED, rules.Principal(secret=made.secret))
    client = Client()
    client.force_login(user)
    assert "Ma page privée" in read(f"/actor/{made.contribution.reference}/", client=client)
    assert f"/actor/{made.contribution.reference}/" in read(f"/a/{made.contribution.reference}/", client=client)
    other = actors.practitioner()[0].contribution.reference
    assert "Continuer en tant que Référente de Bron" in read(f"/a/{other}/meet/", client=client)
    assert "Écrire à Régie des eaux" in read(f"/actor/{made.contribution.reference}/meet/{other}/", client=client)


def test_everything_is_deleted_on_one_more_press(place: Territory) -> None:
    actor, secret = actors.create_actor("Léa Pré", is_person=True)
    assert "Tout effacer" in read(f"/actor/{secret}/erase/")
    assert "Tout est effacé" in plain(Client().post(f"/actor/{secret}/erase/").content.decode())
    assert (Actor.objects.count(), Contact.objects.count()) == (0, 0)
    read(f"/a/{actor.contribution.reference}/", status=404)
    read(f"/actor/{secret}/", status=410)


def test_the_interactive_map_finds_actors_and_names_them() -> None:
    place = territories.metropole()
    bron = Territory.objects.get(code="69029")
    shown = actors.actor(territory=place, lat=45.73, lon=4.91)
    hidden = actors.actor("Pas encore là", State.PROPOSED, territory=place, lat=45.73, lon=4.91)
    search.work()
    html = read(f"/t/{place.slug}/actors/")
    assert f'data-clusters="/t/{place.slug}/actors/clusters/' in html
    assert json.loads(read(f"/t/{place.slug}/outline/"))["box"]
    [spot] = json.loads(read(f"/t/{place.slug}/actors/clusters/?z=16"))["clusters"]
    assert (spot["count"], spot["card"]) == (1, f"/a/{shown.contribution.reference}/card/")
    assert shown.contribution.title in read(spot["card"])
    read(f"/a/{hidden.contribution.reference}/card/", status=404)
    for name in ("Les voisins", "Les voisines"):
        actors.actor(name, territory=bron)
    search.work()
    for query in ("?z=16", "?z=16&q=voisins", "?z=16&box=4.85,45.7,4.95,45.76"):
        spots = json.loads(read(f"/t/{place.slug}/actors/clusters/{query}"))["clusters"]
        assert (spots[-1]["title"], spots[-1]["card"]) == ("Bron (2)", "")
        assert "Les voisines" in read(f"/t/{place.slug}/actors/{spots[-1]['list']}")
    assert json.loads(read(f"/t/{place.slug}/actors/clusters/?z=16&box=4.7,45.7,4.8,45.76"))["clusters"] == []
