"""From first questions to a project that somebody carries: what a step gives is what the next one takes up."""

import pytest

from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.tasks.models import Task
from boucle.together.workshops.cards.actions import cards, conversion, marks, projects
from boucle.together.workshops.enums import ConsentAnswer
from boucle.together.workshops.steps import board
from boucle.together.workshops.steps.actions import editing
from boucle.together.workshops.steps.actions import workshop as steps_workshop
from tests.factories import workshops

pytestmark = pytest.mark.django_db


def test_a_project_leads_back_to_the_first_questions() -> None:
    workshop, user = workshops.workshop()
    collect = workshops.step_under_way(workshop, user, 1)
    water, pump, phone = workshops.written(
        collect, "Plus d’eau au 4e.", "La pompe n’a pas de groupe.", "Qui a le SMS ?"
    )
    group = cards.group_cards(
        step=workshops.step_under_way(workshop, user, 2), user=user, cards=[water, pump], name="Eau"
    )
    dots = workshops.step_under_way(workshop, user, 3)
    marks.place_dots(step=dots, participant=workshops.participant(workshop, "Héron"), dots={group.pk: 2})
    rewrite = workshops.step_under_way(workshop, user, 4)
    assert board.load_board(workshop).list_inputs(rewrite) == [group]
    powerful = cards.create_card(step=rewrite, text="Comment garder de l’eau ?", place=cards.Place(about=group))
    fields = {
        "title": "Une réserve par immeuble",
        "specific": "Vingt litres",
        "carrier": "Syndics",
        "due_on": "2027-03-31",
    }
    project_step = workshops.step_under_way(workshop, user, 6)
    project = projects.confirm_project(step=project_step, user=user, edit=projects.SheetEdit(fields, card=powerful))
    whole = board.load_board(workshop)
    assert whole.list_lineage(whole.cards[project.pk]) == [[water, pump], [group], [powerful], [project]]
    task = Task.objects.get()
    assert (task.title, task.role, f"{task.due_at:%F}") == ("Une réserve par immeuble", "Syndics", "2027-03-31")
    assert task.detail == "**Spécifique** Vingt litres"
    assert whole.list_outputs(whole.steps[1]) == [group, phone]


def test_a_card_taken_out_of_its_group_is_unchanged() -> None:
    workshop, user = workshops.workshop()
    one, other, third = workshops.written(workshops.step_under_way(workshop, user, 1), "un", "deux", "trois")
    step = workshops.step_under_way(workshop, user, 2)
    group = cards.group_cards(step=step, user=user, cards=[one, other], name="Les deux")
    joined = cards.group_cards(step=step, user=user, cards=[group, third], name="")
    assert joined == group and group.members.count() == 3
    for card in (one, other, third):
        cards.ungroup_card(card=card, user=user)
    assert board.load_board(workshop).list_outputs(step) == [one, other, third]


def test_dots_that_somebody_sends_again_replace_the_former_ones() -> None:
    workshop, user = workshops.workshop("creative")
    soup, heat = workshops.written(workshops.step_under_way(workshop, user, 1), "Soupe", "Chaleur")
    step = workshops.step_under_way(workshop, user, 3)
    heron = workshops.participant(workshop, "Héron")
    marks.place_dots(step=step, participant=heron, dots={soup.pk: 2})
    marks.place_dots(step=step, participant=heron, dots={soup.pk: 1, heat.pk: 1})
    with pytest.raises(NotAllowedError, match="Vous avez 2 gommettes et vous en avez placé 3"):
        marks.place_dots(step=step, participant=heron, dots={soup.pk: 2, heat.pk: 1})
    for number in (7, 8):
        marks.record_paper_votes(step=step, user=user, totals={heat.pk: number})
    whole = board.load_board(workshop)
    assert [tally.dots for tally in whole.count(step).tallies] == [1, 9]
    assert whole.list_outputs(step) == [heat, soup]


def test_dots_follow_cards_into_their_group() -> None:
    workshop, user = workshops.workshop()
    one, other, third = workshops.written(workshops.step_under_way(workshop, user, 1), "un", "deux", "trois")
    grouping, vote = (workshops.step_under_way(workshop, user, number) for number in (2, 3))
    marks.place_dots(step=vote, participant=workshops.participant(workshop, "Héron"), dots={one.pk: 1, other.pk: 1})
    marks.record_paper_votes(step=vote, user=user, totals={one.pk: 3})
    group = cards.group_cards(step=grouping, user=user, cards=[one, other], name="Les deux")
    # This ballot was filled in before the grouping.
    marks.place_dots(step=vote, participant=workshops.participant(workshop, "Geai"), dots={other.pk: 1, third.pk: 1})
    assert [(one.card, one.dots, one.paper) for one in workshops.result(workshop, 3).count.ranked] == [
        (group, 6, 3),
        (third, 1, 0),
    ]
    cards.ungroup_card(card=one, user=user)
    with pytest.raises(NotAllowedError, match="Ce groupe a reçu des votes"):
        cards.ungroup_card(card=other, user=user)
    assert [tally.dots for tally in workshops.result(workshop, 3).count.ranked] == [4, 2, 1]


def test_reversed_ideas_are_on_the_ballot_and_worst_ideas_are_not() -> None:
    workshop, user = workshops.workshop("creative")
    workshops.written(workshops.step_under_way(workshop, user, 1), "Soupe")
    for lane, text in enumerate(["Se taire", "Prévenir"]):
        cards.create_card(step=workshops.step_under_way(workshop, user, 2), text=text, place=cards.Place(lane))
    assert [card.text for card in workshops.result(workshop, 3).inputs] == ["Soupe", "Prévenir"]


def test_no_objection_is_consent_until_somebody_objects() -> None:
    workshop, user = workshops.workshop("free")
    (proposal,) = workshops.written(workshops.step_under_way(workshop, user, 1), "Une radio par palier")
    step = workshops.step_under_way(
        workshop, user, editing.add_step(workshop=workshop, user=user, kind="consent").number
    )
    heron, gingko = (workshops.participant(workshop, name) for name in ("Héron", "Gingko"))
    verdicts = [workshops.result(workshop, 2).count.tallies[0].verdict]
    for person, answer in zip((heron, gingko, gingko), ConsentAnswer, strict=True):
        marks.answer_proposal(step=step, participant=person, card_id=proposal.pk, answer=answer, reason="Trop cher")
        verdicts.append(workshops.result(workshop, 2).count.tallies[0].verdict)
    assert verdicts == ["", "consent", "consent", "objection"]
    assert board.load_board(workshop).list_outputs(step) == []


def test_two_people_who_move_one_card_get_a_conflict_message() -> None:
    workshop, user = workshops.workshop("debrief")
    (card,) = workshops.written(workshops.step_under_way(workshop, user, 1), "La sirène s’est tue")
    cards.move_card(card=card, user=user, place=cards.Place(1), seen_lane=0)
    with pytest.raises(NotAllowedError, match="Quelqu’un vient de déplacer cette carte vers «\xa0Constaté\xa0»"):
        cards.move_card(card=card, user=user, place=cards.Place(2), seen_lane=0)


def test_a_facilitator_goes_back_and_no_card_is_lost() -> None:
    workshop, user = workshops.workshop("debrief")
    first = workshops.step_under_way(workshop, user, 1)
    workshops.written(first, "avant")
    workshops.step_under_way(workshop, user, 2)
    workshops.written(first, "après coup")
    back = workshops.step_under_way(workshop, user, 1)
    assert [card.text for card in board.load_board(workshop).list_created(back)] == ["avant", "après coup"]


def test_an_ended_workshop_accepts_no_card_until_it_is_reopened() -> None:
    workshop, user = workshops.workshop("debrief")
    step = workshops.step_under_way(workshop, user, 1)
    steps_workshop.end_workshop(workshop=workshop, user=user)
    step.refresh_from_db()
    with pytest.raises(NotAllowedError, match="Cet atelier est terminé"):
        workshops.written(step, "trop tard")
    steps_workshop.reopen_workshop(workshop=workshop, user=user)
    step.refresh_from_db()
    assert workshops.written(step, "à temps")[0].pk


@pytest.mark.parametrize("future", conversion.TARGETS)
def test_a_card_becomes_a_contribution_elsewhere_and_names_its_workshop(future: str) -> None:
    workshop, user = workshops.workshop("debrief")
    (card,) = workshops.written(workshops.step_under_way(workshop, user, 1), "Une réserve d’eau par palier")
    made = conversion.convert_card(card=card, user=user, target=future)
    assert conversion.convert_card(card=card, user=user, target=future) == made
    assert (made.title, made.state, made.source) == ("Une réserve d’eau par palier", State.PROPOSED, "Après l’exercice")
