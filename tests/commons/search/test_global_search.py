"""Search across all kinds: public content only, by any filter and in any format."""

import csv
import io
import re
from typing import Any
from xml.etree import ElementTree as Xml

import pytest
from django.db import connection
from django.test import Client

from boucle.commons.opendata.queries import records
from boucle.commons.search.global_search import filters, histogram, results
from boucle.commons.search.lists import sorting
from boucle.commons.search.lists.conditions import FoundRow
from boucle.commons.search.models import EmptySearch
from boucle.during.crisis.alerts import banner
from boucle.foundation.core import counters
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.site import queries as site_queries
from config.translations import insert_no_break_spaces
from tests import scenes
from tests.factories import contributions, library, search
from tests.roles import read_main

pytestmark = pytest.mark.django_db
ATOM = "{http://www.w3.org/2005/Atom}"


@scenes.scene
def place() -> Territory:
    return library.place()


def read(place: Territory, query: str = "") -> str:
    answer = Client().get(f"/t/{place.slug}/search/{query}")
    assert answer.status_code == 200
    return answer.content.decode()


def build_filter(place: Territory, **entered: object) -> filters.GlobalFilter:
    asked, sentences = filters.parse_global_filter({name: str(value) for name, value in entered.items()}, place)
    assert sentences == []
    return asked


def titles(place: Territory, **entered: object) -> list[str]:
    return [row.title for row in results.get_global_page(build_filter(place, **entered)).rows]


@scenes.scene
def some(place: Territory) -> Territory:
    """An article, a fiche and a section, in list order."""
    for kind, title in (("section", "Eau de secours"), ("initiative", "Eau du Pré"), ("sheet", "Eau à clé")):
        contributions.contribution(State.PUBLISHED, kind=kind, territory=place, title=title)
    search.work()
    return place


def test_one_query_finds_matches_of_every_kind(place: Territory) -> None:
    library.article(territory=place, title="Une fontaine à clé")
    contributions.contribution(State.PUBLISHED, territory=place, title="La fontaine du Pré")
    library.article(State.PROPOSED, territory=place, title="Une fontaine secrète")
    search.work()
    page = read(place, "?q=fontaine")
    assert "Une fontaine à clé" in page
    assert "La fontaine du Pré" in page
    assert "Une fontaine secrète" not in page


def test_no_result_is_reported_and_counted_and_an_empty_query_lists_everything(some: Territory) -> None:
    for number in range(5):
        answer = Client(REMOTE_ADDR=f"192.0.2.{number}").get(f"/t/{some.slug}/search/?q=introuvable")
        assert "Aucun résultat pour l’instant" in answer.content.decode()
    counters.flush()
    assert EmptySearch.objects.get().words == "introuvable"
    page = read(some)
    assert all(title in page for title in ("Eau de secours", "Eau du Pré", "Eau à clé"))


def test_a_closed_territory_is_not_searched() -> None:
    closed = contributions.commune("Oullins")
    assert Client().get(f"/t/{closed.slug}/search/?q=eau").status_code == 404


def test_each_kind_shows_its_count_and_filters_the_list(some: Territory) -> None:
    for entered in ({}, {"q": "eau"}):
        shares = results.list_kind_facets(
            build_filter(some, **entered), results.find_text_matches(build_filter(some, **entered))
        )
        assert [(share.kind, share.count) for share in shares] == [("initiative", 1), ("section", 1), ("sheet", 1)]
        assert titles(some, **entered, quoi="sheet") == ["Eau à clé"]


def test_a_phase_filter_selects_its_kinds_and_the_articles_of_that_phase(some: Territory) -> None:
    library.article(territory=some, title="Eau avant", phase="before")
    library.article(territory=some, title="Eau après", phase="after")
    search.work()
    assert set(titles(some, moment="before")) == {"Eau avant", "Eau de secours", "Eau à clé"}
    assert set(titles(some, moment="during", q="eau")) == {"Eau du Pré", "Eau à clé"}
    assert titles(some, moment="before", quoi="initiative") == []
    counted = {share.kind: share.count for share in results.list_kind_facets(build_filter(some, moment="after"), None)}
    assert counted == {"sheet": 2}


def test_a_theme_holds_the_themes_below_it_for_every_kind(place: Territory) -> None:
    library.article(territory=place, title="Repas", theme="repas-chauds")
    contributions.contribution(State.PUBLISHED, territory=place, title="Vélos", theme="trajets")
    search.work()
    assert titles(place, theme="manger") == ["Repas"]
    assert titles(place, theme="manger", q="repas vélos") == ["Repas"]


def test_a_search_around_a_commune_returns_the_rows_within_its_radius(place: Territory) -> None:
    around = territories_actions.open_territory(territory=contributions.metropole())
    near = {"lat": 45.734, "lon": 4.912}
    far = {"lat": 45.60, "lon": 4.70}
    contributions.contribution(State.PUBLISHED, territory=place, title="Près", **near)
    contributions.contribution(State.PUBLISHED, territory=place, title="Loin", **far)
    library.article(territory=contributions.commune("Oullins"), title="À Oullins")
    search.work()
    assert titles(around, ou="Bron", distance=5) == ["Près"]
    assert set(titles(around, ou="Bron", distance=50)) == {"Près", "Loin", "À Oullins"}
    assert [share.count for share in results.list_kind_facets(build_filter(around, ou="Bron", distance=5), None)] == [1]


def test_dates_filter_by_last_verification(some: Territory, monkeypatch: pytest.MonkeyPatch) -> None:
    from boucle.foundation.core import clock

    today = clock.today().isoformat()
    assert len(titles(some, du=today, au=today)) == 3
    assert titles(some, au="2020-12-31") == []
    assert titles(some, du="01/01/2000", q="eau secours", au="31/12/2019") == []


@pytest.mark.parametrize(
    ("query", "output"),
    [
        ("?quoi=soupe", "Le type « soupe » est inconnu"),
        ("?moment=hier", "Le moment est l’un de ceux-ci"),
        ("?du=32/01/2026", "« 32/01/2026 » n’est pas une date"),
        ("?au=demain", "« demain » n’est pas une date"),
        ("?du=2026-02-01&amp;au=2026-01-01".replace("&amp;", "&"), "nous les avons échangés"),
        ("?theme=nulle-part", "Le thème « nulle-part » n’existe pas"),
        ("?distance=5", "Indiquez le point de départ"),
        ("?apres=inventé", "Cette page n’existe plus"),
    ],
)
def test_invalid_parameters_are_reported_and_nothing_is_lost(some: Territory, query: str, output: str) -> None:
    assert insert_no_break_spaces(output) in read(some, query)


def test_a_query_string_survives_a_round_trip(some: Territory) -> None:
    entered = {
        "q": "eau",
        "quoi": "sheet",
        "moment": "before",
        "theme": "manger",
        "du": "2026-01-01",
        "au": "2030-01-01",
    }
    asked = build_filter(some, **entered)
    assert asked.to_query() == ("?q=eau&quoi=sheet&moment=before&theme=manger&du=2026-01-01&au=2030-01-01")


@scenes.scene
def soups(place: Territory) -> set[str]:
    """The titles of 45 rows of two kinds: three pages."""
    titles = {f"Soupe {number}" for number in range(45)}
    for number, title in enumerate(sorted(titles)):
        kind = "sheet" if number % 3 else "initiative"
        contributions.contribution(State.PUBLISHED, kind=kind, territory=place, title=title)
    search.work()
    return titles


@pytest.mark.parametrize("entered", [{}, {"q": "soupe"}, {"q": "soupe", "tri": "fraicheur"}, {"moment": "during"}])
def test_pages_never_repeat_nor_skip_a_row(place: Territory, soups: set[str], entered: dict[str, str]) -> None:
    pages = [results.get_global_page(build_filter(place, **entered))]
    while pages[-1].next:
        if len(pages) == 1:  # rows added meanwhile shift nothing
            search.published(territory=place, title="Soupe de minuit", kind="sheet")
        pages.append(follow(place, pages[-1].next))
    found = [row.title for page in pages for row in page.rows if row.title != "Soupe de minuit"]
    assert len(found) == 45
    assert set(found) == soups
    back = follow(place, pages[-1].previous)
    assert [row.title for row in back.rows] == [row.title for row in pages[-2].rows]


def follow(place: Territory, address: str) -> results.GlobalPage:
    from django.http import QueryDict

    asked, sentences = filters.parse_global_filter(QueryDict(address.removeprefix("?")), place)
    assert sentences == []
    return results.get_global_page(asked)


def test_the_same_url_gives_the_same_rows_in_every_format(some: Territory) -> None:
    wanted = titles(some, q="eau", tri="fraicheur")
    address = f"/t/{some.slug}/search/?q=eau&tri=fraicheur&format="
    assert [item["title"] for item in Client().get(address + "json").json()["items"]] == wanted
    table = Client().get(address + "csv").getvalue().decode()
    assert [row["title"] for row in csv.DictReader(io.StringIO(table))] == wanted
    feed = Xml.fromstring(Client().get(address + "atom").content)
    assert [entry.findtext(f"{ATOM}title") for entry in feed.iter(f"{ATOM}entry")] == wanted
    assert Client().get(address + "pdf").status_code == 400
    assert re.search(r'href="[^"]*format=csv[^"]*tableur=1[^>]*>CSV', read(some)), "the table that a spreadsheet opens"


def test_an_exercise_is_marked_and_never_exported(some: Territory) -> None:
    drill = contributions.situation(some, nature=Nature.EXERCISE)
    search.published(title="Eau d’exercice", situation=drill, territory=some)
    assert "Eau d’exercice" not in read(some, "?q=eau")
    page = read(some, f"?q=eau&situation={drill.slug}")
    assert "Eau d’exercice" in page
    assert "Eau du Pré" not in page
    for form in ("json", "csv", "atom", "geojson"):
        address = f"/t/{some.slug}/search/?q=eau&format={form}"
        assert Client().get(f"{address}&situation={drill.slug}").status_code == 403
        body = b"".join(Client().get(address)).decode()
        assert "exercice" not in body


def test_withdrawn_content_disappears_before_the_worker_runs(place: Territory) -> None:
    from boucle.foundation.lifecycle import actions as lifecycle_actions
    from boucle.foundation.lifecycle import rules

    row = search.published(title="Soupe", territory=place)
    lifecycle_actions.archive(contribution=row, by=rules.SYSTEM)
    assert "Soupe" not in read(place)


def test_query_count_does_not_grow_with_kinds(some: Territory, django_assert_max_num_queries: Any) -> None:
    for number in range(8):
        library.article(territory=some, title=f"Eau {number}")
    search.work()
    home = Territory.objects.get(pk=some.pk)
    banner.list_banner_alerts(home)  # the layout loads alerts and crises once per revision
    site_queries.rank_situations(home)
    site_queries.get_public_content(home)
    by_words = {"?q=eau": 12, "?q=eau&vue=dates&tri=pertinence": 10, "?q=eau+clé+introuvable": 15}
    of_one_kind = {"?q=eau&quoi=sheet": 13, "?q=eau+clé+introuvable&quoi=sheet": 18}
    for query, most in {"": 7, "?vue=dates": 10, **by_words, **of_one_kind}.items():
        with django_assert_max_num_queries(most):
            read(some, query)


def test_months_lead_to_their_rows_and_hold_them_all(place: Territory, monkeypatch: pytest.MonkeyPatch) -> None:
    time = search.Clock(monkeypatch)
    for days in (0, 40, 1):
        time.later(days=days)
        search.published(title=f"Soupe {days}", territory=place)
    for entered in ({}, {"q": "soupe"}, {"moment": "during"}):
        asked = build_filter(place, **entered, vue="dates")
        found = histogram.build_histogram(asked, results.find_text_matches(asked))
        assert sum(month.count for month in found.rows) == 3
        for month in found.rows:
            assert bool(month.url) == bool(month.count)
            assert not month.count or len(follow(place, month.url).rows) == month.count
        assert not found.has_older


def test_the_page_by_date_draws_its_months_with_their_figures(some: Territory) -> None:
    page = read(some, "?q=eau&vue=dates")
    assert "Résultats par mois" in page
    assert "Les mêmes chiffres en tableau" in page
    assert page.count('role="group"') == 1
    assert page.count("vue=dates") > 2


def explain(statement: tuple[str, list[Any]]) -> str:
    """Return the database's query plan for a statement."""
    with connection.cursor() as cursor:
        if connection.vendor == "sqlite":
            cursor.execute(f"EXPLAIN QUERY PLAN {statement[0]}", statement[1])
            return "\n".join(str(row[3]) for row in cursor.fetchall())
        cursor.execute("SET LOCAL enable_seqscan = off")  # with so few rows it would scan the table
        cursor.execute(f"EXPLAIN {statement[0]}", statement[1])
        return "\n".join(str(row[0]) for row in cursor.fetchall())


def test_every_lane_is_one_range_of_the_index(some: Territory) -> None:
    asked = build_filter(some, du="2020-01-01", au="2030-01-01")
    steps = explain(sorting.build_keyset_sql(asked, "<", "DESC", FoundRow(2**60, 2**40), 21))
    assert steps.count("shelf_rank") == len(asked.lanes)
    assert "SCAN search_shelf" not in steps
    assert "Seq Scan" not in steps


def test_an_export_resumes_where_a_long_scan_ended(place: Territory, monkeypatch: pytest.MonkeyPatch) -> None:
    library.article(territory=place, title="La plus ancienne", phase="after")
    for number in range(6):
        library.article(territory=place, title=f"Avant {number}", phase="before")
    search.work()
    monkeypatch.setattr(sorting, "MAX_SCANNED_ROWS", 2)
    monkeypatch.setattr(sorting, "FIRST_SCAN_SIZE", 2)
    for size in ("FIRST_CHUNK_SIZE", "CHUNK_SIZE"):
        monkeypatch.setattr(records, size, 1)
    table = b"".join(Client().get(f"/t/{place.slug}/search/?moment=after&format=csv"))
    assert [row["title"] for row in csv.DictReader(io.StringIO(table.decode()))] == ["La plus ancienne"]


def test_an_empty_search_offers_to_drop_its_filters_only_if_it_has_some(some: Territory) -> None:
    def links(query: str) -> list[str]:
        return read_main(Client().get(f"/t/{some.slug}/search/?q=zzzz{query}")).names("link")

    assert "Même recherche, sans filtre" in links("&quoi=sheet")
    assert "Même recherche, sans filtre" not in links("")
