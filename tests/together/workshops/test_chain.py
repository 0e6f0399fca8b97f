"""From first questions to a project that somebody carries: what a step gives is what the next one takes up."""

from datetime import timedelta

import pytest

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.tasks.models import Task
from boucle.together.workshops.cards.actions import cards, conversion, marks, projects
from boucle.together.workshops.enums import ConsentAnswer
from boucle.together.workshops.steps import board
from boucle.together.workshops.steps.actions import workshop as steps_workshop
from tests.factories import workshops

pytestmark = pytest.mark.django_db


def test_a_project_leads_back_to_the_first_questions() -> None:
    workshop, user = workshops.workshop()
    collect = workshops.step_under_way(workshop, user, 1)
    water, pump, phone = workshops.written(
        collect, "Plus d’eau au 4e.", "La pompe n’a pas de groupe.", "Qui a le SMS ?"
    )
    group_step = workshops.step_under_way(workshop, user, 2)
    group = cards.group_cards(step=group_step, user=user, cards=[water, pump], name="Eau")
    dots = workshops.step_under_way(workshop, user, 3)
    marks.place_dots(step=dots, participant=workshops.participant(workshop, "Héron"), dots={group: 2})
    rewrite = workshops.step_under_way(workshop, user, 4)
    assert board.load_board(workshop).list_inputs(rewrite) == [group]
    powerful = cards.create_card(step=rewrite, text="Comment garder de l’eau trois heures ?", origins=[group])
    project_step = workshops.step_under_way(workshop, user, 6)
    due = clock.now() + timedelta(days=90)
    project_value = projects.Project("Une réserve par immeuble", {"specific": "Vingt litres"}, "Syndics", due)
    project = projects.save_project(step=project_step, user=user, project=project_value, origin=powerful)
    whole = board.load_board(workshop)
    lineage = whole.list_lineage(whole.cards[project.pk])
    assert [{card.pk for card in line} for line in lineage] == [
        {water.pk, pump.pk},
        {group.pk},
        {powerful.pk},
        {project.pk},
    ]
    task = Task.objects.get()
    assert (task.title, task.role, task.due_at) == ("Une réserve par immeuble", "Syndics", due)
    assert task.detail == "**Spécifique** Vingt litres"
    water.refresh_from_db()
    assert (water.text, water.lane) == ("Plus d’eau au 4e.", 0)
    assert phone.pk in {card.pk for card in whole.list_outputs(whole.steps[1])}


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
    marks.place_dots(step=step, participant=heron, dots={soup: 2})
    marks.place_dots(step=step, participant=heron, dots={soup: 1, heat: 1})
    with pytest.raises(NotAllowedError, match="Vous avez 2 gommettes et vous en avez placé 3"):
        marks.place_dots(step=step, participant=heron, dots={soup: 2, heat: 1})
    marks.record_hands(step=step, user=user, card=heat, number=7)
    marks.record_hands(step=step, user=user, card=heat, number=8)
    whole = board.load_board(workshop)
    assert [whole.tally(step, card).dots for card in (soup, heat)] == [1, 9]
    assert whole.list_outputs(step) == [heat, soup]


def test_no_objection_is_consent_and_a_unanimous_yes_is_consensus() -> None:
    workshop, user = workshops.workshop("creative")
    (proposal,) = workshops.written(workshops.step_under_way(workshop, user, 1), "Une radio par palier")
    step = steps_workshop.add_step(workshop=workshop, user=user, kind="consent")
    step = workshops.step_under_way(workshop, user, step.number)
    step.source = workshop.steps.get(number=1)
    step.save()
    heron, gingko = (workshops.participant(workshop, name) for name in ("Héron", "Gingko"))
    marks.answer_proposal(step=step, participant=heron, card=proposal, answer=ConsentAnswer.YES)
    assert board.load_board(workshop).tally(step, proposal).is_consensus
    marks.answer_proposal(step=step, participant=gingko, card=proposal, answer=ConsentAnswer.NO_OBJECTION)
    tally = board.load_board(workshop).tally(step, proposal)
    assert tally.is_consent and not tally.is_consensus
    with pytest.raises(NotAllowedError, match="Indiquez ce qui ferait du tort"):
        marks.answer_proposal(step=step, participant=gingko, card=proposal, answer=ConsentAnswer.OBJECTION)
    marks.answer_proposal(
        step=step, participant=gingko, card=proposal, answer=ConsentAnswer.OBJECTION, reason="Trop cher"
    )
    assert not board.load_board(workshop).tally(step, proposal).is_consent
    assert board.load_board(workshop).list_outputs(step) == []


def test_two_people_who_move_one_card_get_a_conflict_message() -> None:
    workshop, user = workshops.workshop("debrief")
    (card,) = workshops.written(workshops.step_under_way(workshop, user, 1), "La sirène s’est tue")
    cards.move_card(card=card, user=user, lane=1, seen_lane=0)
    with pytest.raises(NotAllowedError, match="Quelqu’un vient de déplacer cette carte vers «\xa0Constaté\xa0»"):
        cards.move_card(card=card, user=user, lane=2, seen_lane=0)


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
