"""Full-text search: tolerance, ranking and hostile input."""

import pytest

from boucle.commons.search.fulltext import matching
from boucle.commons.search.lists import clusters, pagination, parser
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.engine.places import Place
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import contributions, search
from tests.factories import territories as territories_factories

pytestmark = pytest.mark.django_db
HOSTILE = [
    '"',
    "'",
    "soupe*",
    "soupe OR riz",
    "NEAR(soupe riz)",
    "title:soupe",
    "-soupe",
    "^soupe",
    "soupe AND NOT riz",
    "%",
    "_",
    "soupe\x00riz",
    "(((",
    "{a b}: soupe",
    "soupe'); DROP TABLE search_shelf;--",
    "\\",
    ":*",
    "&|!<->",
    "😀 soupe",
    "שלום soupe",
    "\u202esoupe",
    "soupe " * 500,
    "é" * 300,
    "_l1t1",
    "ﬃ ² Ⅷ ß",
    "a" * 10_000,
]


def test_accents_plurals_conjugations_prefixes_and_one_typo_are_tolerated() -> None:
    search.published(title="Recharge de téléphones", text="Pendant les coupures d’électricité, six multiprises.")
    place = contributions.commune()
    exact = ["téléphone", "telephones", "recharger", "electricite", "coupure electricité", "TÉLÉPHONE", "rechargez"]
    guessed = ["telephnoe", "tléphone", "telephonne", "téléphame", "multipri", "rech"]
    for q in exact + guessed[:3] + guessed[4:]:
        assert search.titles(place, q=q) == ["Recharge de téléphones"], q
    for q in ("piscine", "telefame", guessed[3]):
        assert search.titles(place, q=q) == [], q


@pytest.mark.parametrize(
    ("one", "many"), [("vélo", "vélos"), ("taxi", "taxis"), ("lieu", "lieux"), ("menu", "menus"), ("bureau", "bureaux")]
)
def test_singular_and_plural_find_each_other(one: str, many: str) -> None:
    search.published(title=f"Prêt : {one}")
    search.published(title=f"Prêts : {many}")
    assert len(search.titles(contributions.commune(), q=one)) == 2
    assert len(search.titles(contributions.commune(), q=many)) == 2


@scenes.scene
def soup() -> None:
    search.published(title="Soupe chaude", text="Du riz aussi.")


@pytest.mark.parametrize("q", HOSTILE)
def test_no_input_acts_as_an_operator_or_causes_an_error(soup: None, q: str) -> None:
    asked, _ = parser.parse_filter({"q": q}, contributions.commune())
    page = pagination.get_page(asked)
    assert [row.title for row in page.rows] in ([], ["Soupe chaude"])
    assert [row.title for row in pagination.iter_all_rows(asked)] == [row.title for row in page.rows]
    assert len(clusters.list_clusters(asked)) <= 1


@scenes.scene
def phrases() -> None:
    search.published(title="Citerne", text="De l’eau potable devant le gymnase.")
    search.published(title="Eau du gymnase", text="Elle est de nouveau potable.")
    search.published(title="Salariés", text="Ils ont droit au chômage partiel.")


@pytest.mark.parametrize(
    ("q", "titles", "is_partial"),
    [
        ("« eau potable »", ["Citerne"], False),
        ("« eau minérale »", [], False),
        ("« eau potable » gymnase", ["Citerne", "Eau du gymnase"], True),
        ("Qui a droit au « chômage technique » ?", ["Salariés"], True),
        ('Qu’est-ce que le "chômage technique" ?', ["Salariés"], True),
    ],
)
def test_a_phrase_ranks_first_and_excludes_close_matches_only_when_alone(
    phrases: None, q: str, titles: list[str], is_partial: bool
) -> None:
    page = pagination.get_page(parser.parse_filter({"q": q}, contributions.commune())[0])
    assert ([row.title for row in page.rows], page.has_partial_matches) == (titles, is_partial)


def test_internal_index_tokens_cannot_be_searched() -> None:
    row = search.published(title="Soupe")
    words = row.document.shelf.split()
    assert words
    for word in words:
        assert search.titles(contributions.commune(), q=word) == []


def test_a_word_in_the_title_counts_more_than_one_in_the_text() -> None:
    search.published(title="Repas chaud", text="Avec une soupe à la fin.")
    search.published(title="Soupe populaire", text="Un repas complet.")
    place = contributions.commune()
    assert search.titles(place, q="soupe") == ["Soupe populaire", "Repas chaud"]
    assert search.titles(place, q="repas") == ["Repas chaud", "Soupe populaire"]


def test_the_organisation_the_theme_and_the_commune_are_found_too() -> None:
    row = search.published(title="Midi", text="Servi debout.", organisation="Les Marmites")
    for q in ("marmite", str(row.theme.name_fr), "bron", "midi bron"):
        assert search.titles(contributions.metropole(), q=q) == ["Midi"], q


def test_rows_matching_every_word_come_first_and_partial_matches_follow() -> None:
    search.published(title="Prêt de vélos", text="Le samedi.")
    search.published(title="Vélo générateur", text="Pour recharger un téléphone.")
    page = pagination.get_page(search.build_filter(contributions.commune(), q="vélo générateur"))
    assert [row.title for row in page.rows] == ["Vélo générateur", "Prêt de vélos"]
    assert page.has_partial_matches
    whole = pagination.get_page(search.build_filter(contributions.commune(), q="vélo"))
    assert (len(whole.rows), whole.has_partial_matches) == (2, False)


def test_words_are_searched_in_the_territory_only() -> None:
    search.published(title="Soupe à Bron")
    search.published(title="Soupe à Oullins", territory=contributions.commune("Oullins"))
    assert search.titles(contributions.commune("Oullins"), q="soupe") == ["Soupe à Oullins"]
    assert len(search.titles(contributions.metropole(), q="soupe")) == 2


def test_text_search_and_filters_combine() -> None:
    place = contributions.commune()
    search.published(title="Soupe", theme="manger", lat=45.733, lon=4.913, side="need")
    search.published(title="Soupe à porter", theme="manger", lat=45.70, lon=4.95, side="give")
    assert search.titles(place, q="soupe", theme="manger", cote="give") == ["Soupe à porter"]
    assert search.titles(place, q="soupe", zone="4.9,45.72,4.92,45.74") == ["Soupe"]
    assert search.titles(place, q="soupe", lat=45.733, lon=4.913, distance=1) == ["Soupe"]
    assert search.titles(place, q="soupe", lat=45.70, lon=4.95, tri="distance", distance=50) == [
        "Soupe à porter",
        "Soupe",
    ]


def test_a_changed_text_is_found_by_its_new_words_only() -> None:
    from boucle.foundation.lifecycle import actions as lifecycle_actions
    from boucle.foundation.lifecycle import rules
    from tests.factories import accounts

    place = contributions.commune()
    row = search.published(title="Soupe")
    by = rules.Principal(user=accounts.coordinator(place))
    lifecycle_actions.revise(contribution=row, content={"title": "Gratin", "text": "Au four."}, by=by)
    row.refresh_from_db()
    if row.has_waiting_revision:
        lifecycle_actions.publish(contribution=row, by=by)
    search.work()
    assert search.titles(place, q="gratin four") == ["Gratin"]
    assert search.titles(place, q="soupe") == []


def test_words_are_found_at_every_level_and_only_there() -> None:
    """A region searches its own tokens; a country or a situation searches the plain ones."""
    region = Place("84", "Auvergne-Rhône-Alpes", "region")
    elsewhere = Place("53", "Bretagne", "region")
    department = Place("69", "Rhône", "department", within=("84",))
    bron = Place("69029", "Bron", "commune", within=("69", "84"), lat=45.733, lon=4.913, radius=1800)
    rennes = Place("35238", "Rennes", "commune", within=("53",), lat=48.117, lon=-1.678, radius=4000)
    territories_actions.load_territories(places=[region, elsewhere, department, bron, rennes])
    towns = [Territory.objects.get(code=code) for code in ("69029", "35238")]
    situation = contributions.situation(towns[0])
    search.published(territory=towns[0], title="Soupe de Bron", situation=situation)
    search.published(territory=towns[1], title="Soupe de Rennes")
    for code in ("84", "69", "69029"):
        assert search.titles(Territory.objects.get(code=code), q="soupe") == ["Soupe de Bron"], code
    assert search.titles(Territory.objects.get(code="53"), q="soupes") == ["Soupe de Rennes"]
    assert search.titles(towns[0], q="soupe", situation=situation.slug) == ["Soupe de Bron"]


@scenes.scene
def soups() -> list[str]:
    """Titles of public fiches: two more than a first page looks at."""
    return [search.published(title=f"Soupe {number}").title for number in range(23)]


def test_a_first_page_looks_at_fewer_rows_and_the_next_ones_lose_none(
    soups: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(matching, "FIRST_PAGE_LIMIT", 21)
    monkeypatch.setattr(matching, "MAX_FULL_SCORED", 2)
    place = contributions.commune()
    first = pagination.get_page(search.build_filter(place, q="soupe"))
    assert (first.total, first.is_more) == (21, True)
    pages = search.walk(first)
    assert sorted(title for page in pages for title in page) == sorted(soups)


def test_search_covers_both_departments_of_an_intercommunality_that_spans_two() -> None:
    """It belongs to one department only, yet fiches from all its communes are found."""
    across = ("200046977", "FR-01", "FR-R84", "FR")
    other = territories_factories.commune("01249", "Miribel", "01700", 10_000, 45.825, 4.953, within=across)
    territories_actions.load_territories(places=[*territories_factories.WIDER, *territories_factories.COMMUNES, other])
    metropole = Territory.objects.get(code="200046977")
    for code in ("69029", "01249"):
        search.published(title="Soupe du soir", territory=Territory.objects.get(code=code))
    assert len(search.titles(metropole, q="soupe")) == 2
    assert len(search.titles(Territory.objects.get(code="FR-01"), q="soupe")) == 1
    assert len(search.titles(Territory.objects.get(code="01249"), q="soupe")) == 1


def test_a_common_word_gives_the_same_pages_when_the_newest_documents_suffice(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """PostgreSQL searches those first."""
    territories_actions.load_territories(places=[*territories_factories.WIDER, *territories_factories.COMMUNES])
    bron, country = (Territory.objects.get(code=code) for code in ("69029", "FR"))
    for number in range(12):
        search.published(title=f"{'Tisane' if number % 3 else 'Lampe'} {number}", territory=bron)
    monkeypatch.setattr(matching, "FIRST_PAGE_LIMIT", 2)
    monkeypatch.setattr(matching, "COUNT_LIMIT", 3)
    quick = search.walk(pagination.get_page(search.build_filter(country, q="tisane")))
    monkeypatch.setattr(matching, "MAX_SCANNED_DOCUMENTS", 0)
    assert search.walk(pagination.get_page(search.build_filter(country, q="tisane"))) == quick
    assert sorted(title for page in quick for title in page) == sorted(f"Tisane {n}" for n in range(12) if n % 3)
