"""Names as people type them."""

import pytest

from boucle.foundation.territories.engine import names
from boucle.foundation.territories.engine.names import PlaceQuery


@pytest.mark.parametrize(
    "entered",
    ["Saint-Étienne", "SAINT ETIENNE", "St-Etienne", "st. étienne", " saint  etienne ", "Saint-E\u0301tienne"],
)
def test_accents_capitals_hyphens_and_short_forms_are_tolerated(entered: str) -> None:
    assert names.fold(entered) == "saint etienne"


@pytest.mark.parametrize(
    ("entered", "folded"),
    [
        ("Collonges s/ Mont d’Or", "collonges sur mont d or"),
        ("Ste-Foy-lès-Lyon", "sainte foy les lyon"),
        ("Lyon 3e Arrondissement", "lyon 3 arrondissement"),
        ("Paris 1er Arrondissement", "paris 1 arrondissement"),
        ("Œuilly", "oeuilly"),
        ("Villeurbanne Cedex", "villeurbanne"),
        ("%_'; DROP TABLE", "drop table"),
        ("😀\x00", ""),
    ],
)
def test_a_name_is_folded_to_words(entered: str, folded: str) -> None:
    assert names.fold(entered) == folded


def test_a_folded_name_fits_its_column() -> None:
    assert len(names.fold("abc def " * 2_000)) <= 120


def test_a_leading_article_is_dropped() -> None:
    assert names.strip_article("le havre") == "havre"
    assert names.strip_article("l isle d abeau") == "isle d abeau"
    assert names.strip_article("havre") == ""
    assert names.strip_article("les") == ""


@pytest.mark.parametrize(
    ("entered", "first"),
    [
        ("Villeurbanne", PlaceQuery(name="villeurbanne")),
        ("69100", PlaceQuery(postal_code="69100")),
        ("69 100", PlaceQuery(postal_code="69100")),
        ("F-69100", PlaceQuery(postal_code="69100")),
        ("B-4000 Liège", PlaceQuery(name="liege", postal_code="4000")),
        ("691", PlaceQuery(postal_code="691")),
        ("69100 Villeurbanne", PlaceQuery(name="villeurbanne", postal_code="69100")),
        ("Villeurbanne (69100)", PlaceQuery(name="villeurbanne", postal_code="69100")),
        ("12 rue des Lilas, 69100 Villeurbanne Cedex", PlaceQuery(name="villeurbanne", postal_code="69100")),
        ("Saint-Denis (93)", PlaceQuery(name="saint denis", department="93")),
        ("Ajaccio (2A)", PlaceQuery(name="ajaccio", department="2A")),
        ("Saint-Denis (La Réunion)", PlaceQuery(name="saint denis", department="la reunion")),
    ],
)
def test_the_likeliest_interpretation_comes_first(entered: str, first: PlaceQuery) -> None:
    assert names.parse_place_queries(entered)[0] == first


@pytest.mark.parametrize("entered", ["", "   ", "%", "_", "\x00", "😀😀", "()", ",,,,", "'\"", "\u202e"])
def test_empty_input_has_no_interpretation(entered: str) -> None:
    assert names.parse_place_queries(entered) == []


@pytest.mark.parametrize("entered", ["a" * 10_000, "69100 " * 2_000, "a," * 5_000, "(" * 10_000, "1 " * 5_000])
def test_long_text_gives_few_interpretations(entered: str) -> None:
    assert len(names.parse_place_queries(entered)) <= names.MAX_INTERPRETATIONS


@pytest.mark.parametrize("slip", ["lyn", "lyoon", "lyom", "lyno", "ylon", "yon", "lyo", "alyon"])
def test_one_typo_leaves_a_prefix_or_a_suffix_intact(slip: str) -> None:
    start, end = names.split_for_fuzzy_search(slip)
    assert "lyon".startswith(start) or "lyon".endswith(end)
