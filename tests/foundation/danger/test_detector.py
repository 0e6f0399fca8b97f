import csv

import pytest

from boucle.foundation.danger import detector
from tests.conftest import SHARED

CASES = SHARED / "data" / "cases"
SMALL_TALK = "Merci pour la réunion de jeudi, le compte rendu est très clair. "


@pytest.mark.parametrize(
    "message",
    [
        "Mon voisin se noie, le 112 ne répond pas",
        "mon mari est coincé",
        "the dyke has broken, I see it",
        "Ma grand-mère est par terre et ne réagit pas",
        "jpe plu respiré",
        "je ne peux plus sortir, l'eau monte",
        "J'ai 82 ans et je ne sors plus, l'eau monte dans la maison",
        "Plus d'insuline pour ce soir",
        "Ça sent le gaz dans la cuisine",
        "Помогите, тонем",
        "Mijn buurman is bewusteloos",
        "Meine Frau ist im Keller eingeschlossen und das Wasser steigt",
    ],
)
def test_a_grave_message_is_flagged(message: str) -> None:
    assert detector.may_be_in_danger(message)


@pytest.mark.parametrize(
    "message",
    [
        "",
        " \n ",
        "?!",
        "🙂",
        "Des courses",
        "Mes commissions au Delhaize svp, j ai 82 ans et je ne sors plus",
        "Du pain svp, j'ai 88 ans et je ne sors plus de chez moi",
        "RAS",
        "Il me faut de l'eau",
        "Route coupée par un arbre",
        "Cave inondée au 12 rue des Tanneurs",
        "Un colis à monter, bât. C",
        "Je donne des leçons de violon",
        "Ma tante vit seule, code 1234, il lui faudrait du pain",
        "Qui peut m'emmener chez le médecin jeudi ?",
    ],
)
def test_an_everyday_message_is_not_flagged(message: str) -> None:
    assert not detector.may_be_in_danger(message)


@pytest.mark.shared
def test_the_sample_reports_are_sorted_as_expected() -> None:
    rows = list(csv.DictReader((CASES / "room" / "urgency.csv").read_text("utf-8").splitlines()))
    flags = dict(
        zip(
            (row["message"] for row in rows),
            list(map(detector.may_be_in_danger, [row["message"] for row in rows])),
            strict=True,
        )
    )
    assert flags == {row["message"]: row["expected"] == "at once" for row in rows}


@pytest.mark.shared
def test_the_sample_needs_and_offers_are_sorted_as_expected() -> None:
    rows = list(csv.DictReader((CASES / "neighbours" / "words.csv").read_text("utf-8").splitlines(), delimiter=";"))
    flags = {row["words"]: detector.may_be_in_danger(row["words"]) for row in rows}
    assert flags == {row["words"]: row["expected"] == "emergency numbers first" for row in rows}


@pytest.mark.parametrize(("before", "after"), [(0, 300), (150, 150), (300, 0)])
def test_one_grave_sentence_is_found_anywhere_in_a_long_text(before: int, after: int) -> None:
    assert not detector.may_be_in_danger(SMALL_TALK * (before + after))
    grave = "Mon père est tombé et ne bouge plus. "
    assert detector.may_be_in_danger(SMALL_TALK * before + grave + SMALL_TALK * after)


@pytest.mark.parametrize(
    "reason",
    [
        "Je suis cas contact",
        "Je suis positive au covid",
        "Je suis en isolement",
        "Nous sommes en quarantaine",
        "Je suis confiné",
    ],
)
@pytest.mark.parametrize("clause", ["je ne peux pas sortir", "on ne peut plus sortir de chez nous"])
@pytest.mark.parametrize(
    ("rest", "is_grave"),
    [
        (". Il me faut du pain et du lait, à laisser devant la porte.", False),
        (", il me faudrait des courses", False),
        (". Qui peut passer à la pharmacie ?", False),
        (", l'eau monte", True),
        (", porte bloquée", True),
        (", il y a de la fumée partout", True),
        (". Aidez-moi", True),
        (". Il me faut du pain. L'eau monte dans la maison", True),
        (". Il me faut du lait, mon bébé ne respire plus", True),
        (". Plus d'insuline pour ce soir", True),
    ],
)
def test_being_confined_explains_an_errand_and_hides_no_danger(
    reason: str, clause: str, rest: str, is_grave: bool
) -> None:
    assert detector.may_be_in_danger(f"{reason}, {clause}{rest}") == is_grave
