"""A territory's list: rows, filters, empty-state suggestions, map, other formats."""

import re
from datetime import timedelta
from typing import Any

import pytest
from django.test import Client
from pytest_django import DjangoAssertNumQueries

from boucle.commons.maps.queries import static_map
from boucle.commons.search.models import EmptySearch
from boucle.during.initiatives.queries import listing
from boucle.foundation.core import clock, counters
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import contributions, search, territories
from tests.factories import initiatives as initiatives_factories
from tests.roles import read_main

pytestmark = pytest.mark.django_db
LIST = "/t/metropole-de-lyon/list/"


@scenes.scene
def lyon() -> Territory:
    place = initiatives_factories.metropole()
    assert place.slug == "metropole-de-lyon"
    return place


@scenes.scene
def more_than_a_page(lyon: Territory) -> list[str]:
    """The titles of 21 fiches of one place."""
    return [row.title for row in initiatives_factories.several(lyon, 21, apart=0)]


def page(client: Client, **query: Any) -> str:
    answer = client.get(LIST, query, headers={"accept-language": "fr"})
    assert answer.status_code == 200
    return answer.content.decode().replace("\xa0", " ")


def titles(html: str) -> list[str]:
    return re.findall(r'<h3><a href="/f/\w+/">([^<]+)</a></h3>', html)


def test_a_published_fiche_is_listed_with_what_matters_now(lyon: Territory, client: Client) -> None:
    row = initiatives_factories.published(lyon)
    html = page(client)
    assert titles(html) == [row.title]
    assert "<b>1 fiche</b>" in html
    assert "Ouvert jour et nuit" in html
    assert "Six multiprises sur groupe de secours." in html


def test_a_cached_row_follows_its_fiche_and_the_language(lyon: Territory, client: Client) -> None:
    row = initiatives_factories.published(lyon)
    assert titles(page(client)) == [row.title]
    type(row).objects.filter(pk=row.pk).update(text="Servie dans la cour.")
    assert "Servie dans la cour." in page(client)
    assert "Checked " in client.get(LIST, headers={"accept-language": "en"}).text.partition('id="f1"')[2]


def test_what_is_not_published_is_not_listed(lyon: Territory, client: Client) -> None:
    initiatives_factories.proposed(lyon)
    search.work()
    assert titles(page(client)) == []


def test_an_exercise_is_listed_only_at_its_own_url_with_its_ribbon(lyon: Territory, client: Client) -> None:
    situation = contributions.situation(lyon, nature=Nature.EXERCISE)
    row = initiatives_factories.published(lyon, situation=situation)
    assert titles(page(client)) == []
    html = page(client, situation=situation.slug)
    assert titles(html) == [row.title]
    assert 'class="ribbon"' in html
    assert ">Exercice</span>" in html


def test_filters_narrow_the_list(lyon: Territory, client: Client) -> None:
    one = initiatives_factories.published(lyon, audiences=["families"], side="give", variety="resource", hours="")
    two = initiatives_factories.published(lyon, audiences=["elderly"], theme="manger")
    assert titles(page(client, public="families")) == [one.title]
    assert titles(page(client, cote="give")) == [one.title]
    assert titles(page(client, cote="need")) == [two.title]
    assert titles(page(client, genre="resource")) == [one.title]
    assert titles(page(client, theme="manger")) == [two.title]
    assert titles(page(client, ouvert="1")) == [two.title]


def test_open_now_follows_hours_and_dates(lyon: Territory, client: Client) -> None:
    today = clock.today()
    initiatives_factories.published(lyon, ends_on=(today - timedelta(days=1)).isoformat())
    initiatives_factories.published(lyon, starts_on=(today + timedelta(days=1)).isoformat())
    initiatives_factories.published(lyon, hours="off")
    initiatives_factories.published(lyon, hours='24/7 "sur rendez-vous"')
    stored = initiatives_factories.published(lyon, starts_on=today.isoformat(), ends_on=today.isoformat())
    assert titles(page(client, ouvert="1")) == [stored.title]


def test_near_a_commune_the_nearest_comes_first_with_its_distance(lyon: Territory, client: Client) -> None:
    far = initiatives_factories.published(lyon, lat=45.7705, lon=4.8889, territory="69266")
    near = initiatives_factories.published(lyon)
    html = page(client, ou="Bron", distance="15")
    assert titles(html) == [near.title, far.title]
    assert "de la plus proche à la plus lointaine" in html
    assert "Villeurbanne, à 4,4 km du centre de Bron" in html
    assert "près de Bron" in html


def test_distances_and_the_map_show_their_origin(lyon: Territory, client: Client) -> None:
    initiatives_factories.published(lyon)
    ways = {
        ("le centre de Bron", "du centre de Bron"): {"ou": "Bron"},
        ("vous", "de vous"): {"lat": 45.7344, "lon": 4.92},
        ("le point donné", "du point donné"): {"ou": "45.7344, 4.92"},
    }
    for (name, after), query in ways.items():
        html = page(client, **query)
        assert re.search(rf"Bron, à [\d,]+ k?m {after}<", html), after
        assert name in read_main(html).names("listitem")
        assert any(after in row for row in read_main(page(client, **query, vue="tableau")).names("row"))


def test_the_map_mentions_the_fiches_that_are_only_in_the_list(lyon: Territory, client: Client) -> None:
    initiatives_factories.published(lyon)
    assert "sur la liste seulement" not in page(client)
    initiatives_factories.published(lyon, lat=None, lon=None)
    assert "1 fiche sans adresse précise est sur la liste seulement" in page(client)


def test_the_spreadsheet_link_gives_the_variant_that_spreadsheets_open(lyon: Territory, client: Client) -> None:
    initiatives_factories.published(lyon)
    html = page(client)
    link = re.search(r'<a href="([^"]+)" type="text/csv[^"]*">CSV \(tableur\)', html)
    alternate = re.search(r'<link rel="alternate" type="text/csv[^>]*href="([^"]+)"', html)
    assert link is not None and alternate is not None
    first = [b"".join(client.get(LIST + each[1].replace("&amp;", "&")))[:6] for each in (link, alternate)]
    assert first == ["\ufeffid;".encode(), b"id,ref"]


def test_pasted_coordinates_are_a_place(lyon: Territory, client: Client) -> None:
    row = initiatives_factories.published(lyon)
    html = page(client, ou="45.7344, 4.9117", distance="1")
    assert titles(html) == [row.title]


def test_an_ambiguous_place_shows_the_candidates(client: Client) -> None:
    from boucle.foundation.territories import actions

    places = territories.load()

    place = actions.open_territory(territory=places["FR"])
    contributions.theme()
    answer = client.get(f"/t/{place.slug}/list/", {"ou": "Saint-Denis"}, headers={"accept-language": "fr"})
    html = answer.content.decode()
    assert "Quel « Saint-Denis » ?" in html.replace("\xa0", " ")
    assert html.count("ou=93066") == 1
    assert html.count("ou=01373") == 1


def test_row_numbers_continue_across_pages(more_than_a_page: list[str], client: Client) -> None:
    first = page(client)
    assert "1 à 12 sur 21" in first
    following = re.search(r'href="(\?[^"]+)" rel="next">Suivante</a>', first)
    assert following is not None
    second = client.get(LIST + following[1].replace("&amp;", "&"), headers={"accept-language": "fr"}).content.decode()
    assert "13 à 21 sur 21" in second.replace("\xa0", " ")
    assert '<li id="f21">' in second
    assert "Précédente" in second
    assert set(titles(first)) | set(titles(second)) == set(more_than_a_page)
    assert set(titles(first)) & set(titles(second)) == set()


def test_an_empty_list_offers_suggestions_that_have_results(lyon: Territory, client: Client) -> None:
    initiatives_factories.published(lyon, theme="manger", hours="", lat=45.7705, lon=4.8889, territory="69266")
    html = page(client, ou="Bron", distance="1", theme="manger")
    assert "Aucune fiche ne correspond, pour l’instant" in html
    assert "Chercher jusqu’à 5 km : 1 fiche" in html
    assert "Signaler un manque ou proposer une aide" in html
    away = re.search(r'href="(\?[^"]+)">Chercher', html)
    assert away is not None
    assert len(titles(client.get(LIST + away[1].replace("&amp;", "&")).content.decode())) == 1
    assert "Retirer « ouvert maintenant » (1)" in page(client, theme="manger", ouvert="1")


def test_the_map_shows_the_rows_with_their_numbers(lyon: Territory, client: Client) -> None:
    initiatives_factories.several(lyon, 3)
    html = page(client)
    assert sorted(re.findall(r'(?:aria-label="|<title>)Fiche (\d)', html)) == ["1", "2", "3"]
    assert "Carte de 3 fiches" in html


def test_pins_stay_in_place_without_hiding_each_other(lyon: Territory, more_than_a_page: list[str]) -> None:
    drawn = static_map.build_list_map(page_of(lyon), listing.MAP_LABELS)
    assert drawn is not None
    rows = page_of(lyon).rows
    by_longitude = sorted(zip(rows, drawn.pins, strict=True), key=lambda pair: pair[0].lon)
    assert [pin.x for _row, pin in by_longitude] == sorted(pin.x for pin in drawn.pins)
    spots = [(pin.x, pin.y) for pin in drawn.pins if not pin.is_crowded]
    close = [
        (one, other)
        for rank, one in enumerate(spots)
        for other in spots[:rank]
        if abs(one[0] - other[0]) < 20 and abs(one[1] - other[1]) < 20
    ]
    assert close == []
    assert sum(group.count for group in drawn.groups) == 1


def page_of(place: Territory) -> Any:
    from boucle.commons.search.lists import pagination

    return pagination.get_page(search.build_filter(place))


def test_the_table_holds_the_same_rows_in_the_same_order(lyon: Territory, client: Client) -> None:
    initiatives_factories.several(lyon, 3)
    html = page(client, vue="tableau")
    assert re.findall(r'<th scope="row"><a href="/f/\w+/">([^<]+)<', html) == titles(page(client))


@pytest.mark.parametrize(
    ("form", "kind"), [("json", "application/json"), ("csv", "text/csv"), ("geojson", "application/geo+json")]
)
def test_the_same_url_gives_the_same_rows_in_other_formats(
    lyon: Territory, client: Client, form: str, kind: str
) -> None:
    rows = initiatives_factories.several(lyon, 2)
    answer = client.get(LIST, {"format": form, "theme": "recharge"})
    assert answer.status_code == 200
    assert answer["Content-Type"].startswith(kind)
    output = answer.getvalue().decode()
    assert all(row.title in output for row in rows)
    assert "auteur@tilleuls.example" not in output


def test_an_unknown_format_is_refused(lyon: Territory, client: Client) -> None:
    assert client.get(LIST, {"format": "xls"}).status_code == 400


@pytest.mark.parametrize(
    "query",
    [
        {"q": "' OR 1=1 --"},
        {"q": '%_\\*"('},
        {"q": "\x00soupe"},
        {"q": "🍲 שלום"},
        {"theme": "licornes", "distance": "loin", "depuis": "x", "zone": "a,b", "apres": "forged", "lat": "x"},
        {"rang": "9" * 50},
        {"ou": "x" * 5000},
    ],
)
def test_hostile_query_strings_still_render_a_page(lyon: Territory, client: Client, query: dict[str, str]) -> None:
    page(client, **query)


def test_a_territory_that_the_site_does_not_serve_has_no_list(lyon: Territory, client: Client) -> None:
    assert client.get("/t/ain/list/").status_code == 404
    assert client.get("/t/nowhere/list/").status_code == 404


def test_clusters_match_the_list(lyon: Territory, client: Client) -> None:
    rows = initiatives_factories.several(lyon, 4)
    answer = client.get("/t/metropole-de-lyon/clusters/", {"z": "10", "box": "4.5,45.5,5.2,46.0"}).json()
    assert sum(each["count"] for each in answer["clusters"]) == 4
    close = client.get("/t/metropole-de-lyon/clusters/", {"z": "18", "box": "4.909,45.733,4.913,45.738"}).json()
    assert {each["title"] for each in close["clusters"]} == {row.title for row in rows}
    assert client.get("/t/metropole-de-lyon/clusters/", {"z": "x", "box": "no"}).status_code == 200
    assert client.get("/t/metropole-de-lyon/outline/").json()["box"]


def test_a_list_takes_a_fixed_number_of_queries(
    lyon: Territory, client: Client, django_assert_max_num_queries: DjangoAssertNumQueries
) -> None:
    initiatives_factories.several(lyon, 2)
    with django_assert_max_num_queries(17):
        page(client)
    initiatives_factories.several(lyon, 15)
    with django_assert_max_num_queries(19):  # two more to close in on the rows of the other pages
        assert len(titles(page(client))) == 12


def test_the_heading_states_what_and_where_in_plain_words(lyon: Territory) -> None:
    from django.utils import translation

    contributions.theme("recharge")
    asked = {
        "Recharger un appareil, près de Bron": {"theme": "recharge", "ou": "Bron"},
        "« soupe », Métropole de Lyon": {"q": "soupe"},
        "Aide et entraide, Métropole de Lyon": {},
    }
    with translation.override("fr"):
        assert {
            listing.format_heading(search.build_filter(lyon, **entered)).replace("\xa0", " "): entered
            for entered in asked.values()
        } == asked


@pytest.mark.parametrize(
    ("accept", "kind"),
    [
        ("text/html,application/xhtml+xml,*/*;q=0.8", "text/html"),
        ("*/*", "text/html"),
        ("application/json", "application/json"),
        ("application/geo+json, application/json;q=0.5", "application/geo+json"),
        ("application/pdf", "text/html"),
    ],
)
def test_a_program_may_ask_for_its_format_by_the_accept_header(
    lyon: Territory, client: Client, accept: str, kind: str
) -> None:
    initiatives_factories.published(lyon)
    assert client.get(LIST, headers={"accept": accept})["Content-Type"].startswith(kind)


def test_a_search_without_results_is_counted_anonymously(lyon: Territory) -> None:
    for number in range(5):
        client = Client(REMOTE_ADDR=f"192.0.2.{number}")
        page(client, q="couches 06 12 34 56 78 moi@ici.example")
        page(client, q="soupe", theme="manger")
        page(Client(), q="Jeanne")
    counters.flush()
    assert sorted(EmptySearch.objects.values_list("words", flat=True)) == ["couches", "soupe"]


@pytest.mark.parametrize("count", [3, 15])
def test_the_map_closes_in_on_results_that_share_a_district(lyon: Territory, count: int) -> None:
    for number in range(count):
        initiatives_factories.published(lyon, lat=45.73 + number / 2000, lon=4.91)
    drawn = static_map.build_list_map(page_of(lyon), listing.MAP_LABELS)
    assert drawn.ground.box.north - drawn.ground.box.south < 0.03
    assert len(drawn.pins) + sum(group.count for group in drawn.groups) == count
