"""Section numbering, public versions of a history, and the median of placements."""

import json
from importlib import resources

import pytest
from hypothesis import given
from hypothesis import strategies as some

from boucle.before.plans.approaches import engine
from boucle.before.plans.sections import engine as sections_engine
from boucle.before.plans.sections.engine import HistoryStep, PublishedVersion, TreeRow
from boucle.foundation.figures.engine import figure


def numbers(*rows: TreeRow) -> list[tuple[int, str]]:
    return [(place.id, place.number) for place in sections_engine.number_sections(rows)]


def test_numbers_follow_places_not_the_order_of_writing() -> None:
    rows = [TreeRow(5, 2, 1), TreeRow(1, None, 2), TreeRow(2, None, 1), TreeRow(4, 2, 2), TreeRow(9, 5, 1)]
    assert numbers(*rows) == [(2, "1"), (5, "1.1"), (9, "1.1.1"), (4, "1.2"), (1, "2")]


def test_siblings_at_the_same_position_are_ordered_by_creation() -> None:
    assert numbers(TreeRow(7, None, 1), TreeRow(3, None, 1)) == [(3, "1"), (7, "2")]


def test_children_of_a_removed_section_move_to_the_top_level() -> None:
    assert numbers(TreeRow(1, None, 1), TreeRow(2, 99, 1)) == [(1, "1"), (2, "2")]


def test_a_cycle_terminates_and_nothing_is_lost() -> None:
    assert numbers(TreeRow(1, None, 1), TreeRow(2, 3, 1), TreeRow(3, 2, 1)) == [(1, "1"), (2, "2"), (3, "3")]


@given(some.lists(some.tuples(some.integers(0, 12), some.integers(0, 12), some.integers(0, 5)), max_size=12))
def test_every_section_has_one_number_of_its_own(drawn: list[tuple[int, int, int]]) -> None:
    rows = {id_: TreeRow(id_, parent or None, position) for id_, parent, position in drawn}
    found = sections_engine.number_sections(rows.values())
    assert sorted(place.id for place in found) == sorted(rows)
    assert len({place.number for place in found}) == len(rows)


def steps(*verbs: str) -> list[HistoryStep]:
    return [HistoryStep(number, verb, f"{verb} {number}") for number, verb in enumerate(verbs, start=1)]


def test_only_what_was_published_is_a_public_version() -> None:
    found = sections_engine.list_published_versions(
        steps("propose", "revise", "publish", "revise", "reject", "revise", "publish")
    )
    assert found == [PublishedVersion(2, 3, "publish 3"), PublishedVersion(4, 7, "publish 7")]


def test_the_reason_for_a_version_falls_back_to_the_note_given_when_editing() -> None:
    found = sections_engine.list_published_versions(
        [HistoryStep(1, "propose", ""), HistoryStep(2, "publish", ""), HistoryStep(3, "revise", "Un exercice.")]
    )
    assert found == [PublishedVersion(1, 2, "")]
    result = [
        HistoryStep(1, "propose", ""),
        HistoryStep(2, "revise", "Un exercice."),
        HistoryStep(3, "verify", "x"),
        HistoryStep(4, "publish", ""),
    ]
    assert sections_engine.list_published_versions(result) == [PublishedVersion(2, 4, "Un exercice.")]


def test_four_people_have_no_summary_and_five_have_one() -> None:
    points = [(-80, 10), (-60, 20), (-40, 30), (-20, 40), (0, 50)]
    assert engine.summarise_points(points[:4], 5) is None
    found = engine.summarise_points(points, 5)
    assert found is not None
    assert (found.people, found.x, found.y.width) == (5, engine.Spread(-40, -60, -20), 20)


def test_the_median_of_one_person_is_their_own_placement() -> None:
    assert engine.compute_spread([7]) == engine.Spread(7, 7, 7)


def test_the_map_has_a_mark_for_each_person_a_frame_and_the_names_of_the_axes() -> None:
    found = engine.summarise_points([(-100, -100), (100, 100), (0, 0)], 3)
    assert found is not None
    cloud = engine.build_cloud("Par la norme", "3 personnes", [(-100, -100), (100, 100), (0, 0)], found.x, found.y)
    drawn = figure.render_svg(
        "carte", engine.QuadrantChart([cloud], ("haut", "bas", "ligne", "boucle")), "titre", "description"
    )
    assert drawn.count("M44 336") == 1  # bottom left
    assert [word in drawn for word in ("← haut", "bas →", "↓ ligne", "↑ boucle", "stroke-dasharray")] == [True] * 5


@pytest.mark.parametrize("language", ["fr", "en"])
def test_the_four_approaches_have_the_same_rows_in_both_languages(language: str) -> None:
    text = resources.files("boucle.before.plans").joinpath("data/models.json").read_text(encoding="utf-8")
    models = json.loads(text)["models"]
    assert [each["code"] for each in models] == ["norms", "outreach", "strategic", "lab"]
    for each in models:
        result = each[language]
        assert all(result[row] for row in ("stakes", "actors", "principles", "dynamics", "pluses", "minuses"))
        assert len(result["steps"]) == 4
        assert {row: len(each["fr"][row]) for row in each["fr"]} | {"name": 0, "summary": 0} == {
            row: len(each["en"][row]) for row in each["en"]
        } | {"name": 0, "summary": 0}
