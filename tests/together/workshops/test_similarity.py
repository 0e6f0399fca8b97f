"""Groups are suggested only for similar cards."""

import numpy as np
import pytest

from boucle.foundation.core import text
from boucle.together.workshops.engine import similarity, themes

ALONE = (
    "Qui a la clé du gymnase ?",
    "Comment prévenir les personnes sourdes ?",
    "Peut-on boire l’eau du puits ?",
    "Où charger un fauteuil roulant électrique ?",
    "Les feux de circulation s’arrêtent-ils ?",
    "Que faire des vaccins du frigo de la pharmacie ?",
    "Qui va chercher les enfants à l’école ?",
    "Combien de temps tient l’antenne relais ?",
    "Faut-il sortir les bêtes de l’étable ?",
    "La porte de l’immeuble s’ouvre-t-elle sans badge ?",
    "Comment payer son pain sans carte ?",
    "Qui relève les bénévoles à minuit ?",
)


def test_nothing_is_proposed_where_nothing_is_alike() -> None:
    assert similarity.cluster_texts(ALONE, text.list_stems) == []
    assert similarity.cluster_texts([], text.list_stems) == similarity.cluster_texts(ALONE[:1], text.list_stems) == []


@pytest.mark.parametrize(
    "other", ["Qui a les clés du gymnase ?", "qui a la cle du gymnaze", "La clé du gymnase, qui l’a ?"]
)
def test_two_similar_cards_are_found_among_others(other: str) -> None:
    [group] = similarity.cluster_texts([*ALONE, other], text.list_stems)
    assert group.indexes == (0, len(ALONE)) and "gymna" in group.name


QUESTIONS = [
    "Comment intégrer la participation citoyenne en amont des projets ?",
    "Comment faire pour que le citoyen trouve sa place ?",
    "Comment inscrire la participation citoyenne dans la gouvernance ?",
    "Comment embarquer les habitants dans la transition écologique ?",
    "Comment rendre transversale la transition écologique et sociale ?",
    "Quelle réponse au dérèglement du climat ?",
    "Pourquoi conserver un service public ?",
]


def test_themes_have_short_names() -> None:
    found = [(theme.name, theme.indexes) for theme in themes.find_themes(QUESTIONS, text.list_stems)]
    assert found == [("Participation citoyenne", (0, 1, 2)), ("Transition écologique", (3, 4))]


def test_sentence_vectors_add_a_card_that_shares_no_word() -> None:
    vectors = np.eye(3)[[0, 0, 0, 1, 1, 1, 2]]
    assert [theme.indexes for theme in themes.find_themes(QUESTIONS, text.list_stems, vectors)] == [
        (0, 1, 2),
        (3, 4, 5),
    ]
