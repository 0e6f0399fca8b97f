"""Word-level diff."""

from boucle.commons.moderation import engine
from boucle.commons.moderation.engine import DiffChunk


def text(pieces: list[DiffChunk]) -> str:
    return "".join(piece.text for piece in pieces)


def test_only_the_words_that_change_are_marked() -> None:
    assert engine.diff_texts("60 places assises", "35 places assises") == [
        DiffChunk("gone", "60 "),
        DiffChunk("new", "35 "),
        DiffChunk("same", "places assises"),
    ]


def test_what_is_added_at_the_end_is_marked_alone() -> None:
    found = engine.diff_texts("Rampe à droite de l’entrée", "Rampe à droite de l’entrée, sonnette à 1,10 m")
    assert text(engine.exclude_chunks(found, "gone")) == "Rampe à droite de l’entrée, sonnette à 1,10 m"
    assert found[-1].kind == "new"


def test_two_texts_with_little_in_common_are_shown_one_after_the_other() -> None:
    assert engine.diff_texts("tous les soirs", "fermé en juin") == [
        DiffChunk("gone", "tous les soirs"),
        DiffChunk("new", "fermé en juin"),
    ]


def test_empty_text_is_compared_with_non_empty_text() -> None:
    assert engine.diff_texts("", "35") == [DiffChunk("new", "35")]
    assert engine.diff_texts("35", "") == [DiffChunk("gone", "35")]
    assert engine.diff_texts("", "") == []


def test_each_side_reconstructs_its_text() -> None:
    before = "Une soupe chaude, servie debout.\n\nSans inscription, le midi."
    after = "Une soupe chaude et du pain, servis debout.\n\nSans inscription."
    found = engine.diff_texts(before, after)
    assert text(engine.exclude_chunks(found, "gone")).split() == after.split()
    assert text(engine.exclude_chunks(found, "new")).split() == before.split()


def test_paragraphs_are_compared_one_by_one() -> None:
    before = "La station s’arrête.\n\nLe réservoir couvre trois heures. Rien à prévoir.\n\nLes halls sont prévenus."
    after = (
        "La station s’arrête.\n\nDès la veille, un groupe est amené et essayé.\n\nLes halls sont prévenus par affiche."
    )
    assert engine.diff_texts(before, after) == [
        DiffChunk("same", "La station s’arrête.\n\n"),
        DiffChunk("gone", "Le réservoir couvre trois heures. Rien à prévoir.\n\n"),
        DiffChunk("new", "Dès la veille, un groupe est amené et essayé.\n\n"),
        DiffChunk("same", "Les halls sont "),
        DiffChunk("gone", "prévenus."),
        DiffChunk("new", "prévenus par affiche."),
    ]
