"""The header matcher."""

from boucle.commons.imports.columns import Matcher

HALLS = Matcher(
    {"name": "nom du lieu|nom", "address": "adresse", "phone": "tel|portable"},
    fillers=[frozenset({"votre"})],
    patterns={"address": r"\brue\b"},
    repeated={"phone"},
    public={"address"},
)


def test_case_accents_word_order_and_brackets_do_not_matter():
    assert HALLS.match(["Nom", "LIEU_NOM (obligatoire)", "Tél.", "Portable"]) == {
        "LIEU_NOM (obligatoire)": "name",
        "Tél.": "phone",
        "Portable": "phone",
    }


def test_a_whole_header_comes_before_one_with_fillers_then_a_pattern():
    assert HALLS.find(["Quelle rue", "Votre adresse", "Adresse"])["address"] == [
        "Adresse",
        "Votre adresse",
        "Quelle rue",
    ]


def test_a_private_column_never_fills_a_public_field():
    assert HALLS.match(["Adresse (ne pas diffuser)", "Tél. (privé)"]) == {"Tél. (privé)": "phone"}


def test_a_pattern_does_not_make_a_row_the_header():
    assert [each in HALLS for each in ("votre adresse", "3 rue basse", "")] == [True, False, False]
