"""What somebody sees of the group before they answer again."""

from typing import Any

import pytest
from django.template.loader import render_to_string

from boucle.together.consultations.ballots.actions import answers as ballots_answers
from boucle.together.consultations.delphi import charts, feedback
from boucle.together.consultations.delphi.item_stats import Feedback
from boucle.together.consultations.enums import ItemType, Side
from boucle.together.consultations.models import Consultation, Item, Participant, Quote, Round
from boucle.together.consultations.setup import actions as setup_actions
from tests.factories import consultations

pytestmark = pytest.mark.django_db
CARERS = (9, 8, 8, 7, 7)
NETWORKS = (5, 4, 5, 3)


def second_round(item: Item, marks: list[Any], groups: list[Any] | None = None) -> tuple[Round, list[Participant]]:
    """Everybody answers the first round with these marks; the second one, on the same item, is open."""
    row = item.consultation
    first = consultations.open_round(row, [item])
    group_names = groups or [None] * len(marks)
    participants = [
        consultations.answered(first, mark, group=group) for mark, group in zip(marks, group_names, strict=True)
    ]
    consultations.close_round(first)
    return consultations.open_round(row, [item]), participants


def scale() -> Item:
    return consultations.item(consultations.consultation())


def rendered(found: Feedback) -> str:
    """What the page of the question says of it."""
    names = ("feedback_figure", "quotes")
    known = {"feedback": found, "figure": charts.build_feedback_figure(found)}
    return "".join(render_to_string(f"consultations/results/{name}.html", known) for name in names)


def families(row: Consultation) -> tuple[Any, Any]:
    user = consultations.facilitator(row)
    return (
        setup_actions.add_group(consultation=row, user=user, name="Soins"),
        setup_actions.add_group(consultation=row, user=user, name="Réseaux"),
    )


def test_there_is_nothing_to_see_in_the_first_round() -> None:
    item = scale()
    first = consultations.open_round(item.consultation, [item])
    participant = consultations.answered(first, 7)

    assert feedback.find_feedback(first, item, participant) is None


def test_there_is_nothing_to_see_of_what_was_not_asked_before() -> None:
    item = scale()
    second, participants = second_round(item, [7, 7, 8, 8, 9])
    other = consultations.item(item.consultation)

    assert feedback.find_feedback(second, other, participants[0]) is None


def test_a_split_group_is_not_said_to_stand_at_its_median() -> None:
    item = scale()
    second, participants = second_round(item, [1, 1, 1, 5, 9, 9, 9])

    assert "Le groupe est partagé" in rendered(feedback.find_feedback(second, item, participants[0]))


def test_a_person_sees_their_own_answer_beside_the_groups() -> None:
    second, participants = second_round(scale(), [5, 6, 7, 7, 8, 9])

    found = feedback.find_feedback(second, second.asked.get().item, participants[0])

    assert found is not None
    assert (found.own, found.n, found.q1, found.median, found.q3) == (5, 6, 6.25, 7, 7.75)
    assert found.distribution == tuple(zip(range(1, 10), (0, 0, 0, 0, 1, 1, 2, 1, 1), strict=True))


def test_no_opinion_is_counted_apart() -> None:
    second, participants = second_round(scale(), [7, 7, 7, 7, 7, None])

    found = feedback.find_feedback(second, second.asked.get().item, participants[5])

    assert found is not None
    assert (found.own, found.n, found.no_opinion) == (None, 5, 1)


def test_an_unsent_ballot_is_not_in_the_figures() -> None:
    item = scale()
    first = consultations.open_round(item.consultation, [item])
    participants = [consultations.answered(first, 7) for _ in range(5)]
    group_names, _code = consultations.participant(item.consultation)
    ballots_answers.save_answer(participant=group_names, item=item, value=1)
    consultations.close_round(first)
    second = consultations.open_round(item.consultation, [item])

    found = feedback.find_feedback(second, item, participants[0])

    assert found is not None
    assert found.n == 5


def test_a_small_family_is_hidden_as_is_the_one_that_would_reveal_it() -> None:
    item = scale()
    carers, networks = families(item.consultation)
    second, participants = second_round(item, [*CARERS, *NETWORKS], [carers] * 5 + [networks] * 4)

    found = feedback.find_feedback(second, item, participants[0])

    assert found is not None
    assert [(line.name, line.n, line.median) for line in found.groups] == [
        ("Soins", None, None),
        ("Réseaux", None, None),
    ]


def test_large_families_are_shown_side_by_side() -> None:
    item = scale()
    carers, networks = families(item.consultation)
    second, participants = second_round(item, [*CARERS, *NETWORKS, 5], [carers] * 5 + [networks] * 5)

    found = feedback.find_feedback(second, item, participants[0])

    assert found is not None
    assert [(line.name, line.n, line.median) for line in found.groups] == [("Soins", 5, 8), ("Réseaux", 5, 5)]


def test_fewer_people_than_the_smallest_group_give_no_figure_at_all() -> None:
    second, participants = second_round(scale(), [1, 9, 9])

    found = feedback.find_feedback(second, second.asked.get().item, participants[0])

    assert found is not None
    assert (found.is_hidden, found.median, found.distribution) == (True, None, ())
    shown = rendered(found)
    assert "<svg" not in shown


def test_answers_are_quoted_only_with_consent() -> None:
    item = scale()
    second, participants = second_round(item, [7, 7, 8, 8, 9])
    answers = [ballot.answers.get() for participant in participants for ballot in participant.sheets.all()]
    answers[0].may_quote = True
    answers[0].save()
    for answer, words in zip(answers[:2], ("On voit la bouteille presque vide.", "Ne me citez pas."), strict=True):
        Quote.objects.create(answer=answer, item=item, side=Side.FOR, text=words, said=9)

    found = feedback.find_feedback(second, item, participants[0])

    assert found is not None
    assert [(quote.text, quote.said) for quote in found.quotes_for] == [("On voit la bouteille presque vide.", 9)]
    assert "Ne me citez pas" not in rendered(found)


@pytest.mark.parametrize(
    ("type_", "settings", "value", "expected"),
    [
        (ItemType.ESTIMATE, {}, {"low": 2, "best": 4, "high": 9}, "2"),
        (ItemType.CHOICE, {"options": ["Salle", "Visite"]}, [1], "Visite"),
        (ItemType.RANKING, {"options": ["Salle", "Visite"]}, [1, 0], "Visite"),
        (ItemType.PLACEMENT, {"axes": [["seul", "ensemble"], ["lent", "rapide"]]}, [20, -40], "ensemble"),
    ],
)
def test_every_countable_type_has_its_chart_and_its_table(
    type_: ItemType, settings: dict[str, Any], value: Any, expected: str
) -> None:
    item = consultations.item(consultations.consultation(), type_, settings=settings)
    second, participants = second_round(item, [value] * 5)

    found = feedback.find_feedback(second, item, participants[0])

    assert found is not None
    shown = rendered(found)
    assert expected in shown
    assert "<svg" in shown
    assert "<table" in shown
    assert "style=" not in shown


def test_the_feedback_shown_is_stored_unchanged() -> None:
    second, participants = second_round(scale(), [5, 6, 7, 7, 8, 9])
    item = second.asked.get().item
    found = feedback.find_feedback(second, item, participants[0])
    assert found is not None

    ballots_answers.record_shown_feedback(
        participant=participants[0], round=second, item=item, feedback=found.as_json()
    )

    group_names = participants[0].sheets.get(round=second).shown.get().feedback
    assert (group_names["own"], group_names["median"], group_names["n"], group_names["round"]) == (5, 7, 6, 1)


def test_the_marks_of_a_wide_scale_are_drawn_inside_the_chart() -> None:
    item = consultations.item(consultations.consultation(), settings={"scale": [0, 100]})
    second, participants = second_round(item, [0, 10, 50, 90, 100, 100])

    found = feedback.find_feedback(second, item, participants[0])

    assert found is not None
    assert found.scale == (0, 100, 10)
    assert [count for _mark, count in found.distribution] == [1, 1, 0, 0, 0, 1, 0, 0, 0, 1, 2]


def test_it_takes_a_fixed_number_of_queries(django_assert_max_num_queries: Any) -> None:
    second, participants = second_round(scale(), [7] * 12)
    item = second.asked.get().item

    with django_assert_max_num_queries(6):
        feedback.find_feedback(second, item, participants[0])
