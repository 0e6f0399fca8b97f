"""A workshop reports the decision that the room took."""

from contextlib import suppress
from importlib import import_module
from random import Random

import pytest
from django.apps import apps
from django.test import Client

from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations.engine import decision
from boucle.together.workshops.cards.actions import cards, marks, projects
from boucle.together.workshops.enums import ConsentAnswer
from boucle.together.workshops.models import Card, CardCounter, Participant
from boucle.together.workshops.people import actions as people_actions
from boucle.together.workshops.steps.actions import editing
from boucle.together.workshops.steps.actions import workshop as steps_workshop
from tests import tiers
from tests.factories import workshops
from tests.html_forms import submit
from tests.together.workshops.clients import join, press, read, read_pdf, send
from tests.together.workshops.decisions_helpers import Room

pytestmark = pytest.mark.django_db
YES, NO_OBJECTION, OBJECTION = ConsentAnswer


def test_one_yes_out_of_twelve_decides_nothing_even_after_the_others_leave() -> None:
    room = Room(people=12)
    room.answer(room.people[0], YES)
    with pytest.raises(NotAllowedError, match="déjà voté"):
        editing.update_step(step=room.step, user=room.user, settings={"quorum": 1})
    assert "Quorum non atteint" in press(room.client, room.made, "close", on=3)
    for person in room.people[1:]:
        people_actions.leave_workshop(participant=person)
    result = workshops.result(room.made, 3)
    assert result.board.list_outputs(result.step) == []
    assert "1sur12" in read_pdf(room.client, room.made, "report.pdf")


def test_consensus_is_the_yes_of_everybody_present_at_the_close() -> None:
    room = Room()
    for person in room.people[:2]:
        room.answer(person, YES)
    assert room.tallies[0].verdict == "consent"
    press(room.client, room.made, "people", participant=room.people[2].pk, absent=1)
    room.close()
    workshops.participant(room.made, "En retard")
    assert room.tallies[0].verdict == "consensus"


def test_a_vote_of_an_earlier_release_keeps_its_result_and_its_cards_get_numbers() -> None:
    room = Room()
    room.answer(room.people[0], YES)
    room.close()
    room.made.steps.update(progress={})
    Card.objects.update(number=0)
    CardCounter.objects.all().delete()
    import_module("boucle.together.workshops.migrations.0007_number_cards").number_cards(apps, None)
    result = workshops.result(room.made, 3)
    assert (room.tallies[0].verdict, room.tallies[0].notes) == ("consensus", [])
    assert [card.number for card in result.board.list_outputs(result.step)] == [1, 2, 3, 4]
    assert workshops.written(room.cards[0].step, "Lampes")[0].number == 5


def test_merging_keeps_objections_and_tells_both_sides_what_it_removed() -> None:
    room = Room(people=1)
    phone = join(room.made, "Geai")
    old, new = Participant.objects.all()
    for card, answer in enumerate((None, YES, OBJECTION)):
        room.answer(old, OBJECTION, card)
        if answer is not None:
            room.answer(new, answer, card)
    room.answer(new, YES, 3)
    room.close()
    assert "carte 2 : une réponse a été retirée" in press(
        room.client, room.made, "people", participant=new.pk, duplicate=old.pk
    )
    assert [tally.verdict for tally in room.tallies] == ["objection", "objection", "objection", "consensus"]
    assert room.tallies[2].objections[0].reason == "Motif Geai / Motif P0"
    assert "(cartes : 2, 3)" in read(phone, room.home)


def test_merging_keeps_the_placements_of_both_phones() -> None:
    room = Room("plane", 2)
    for index, card in enumerate(room.cards):
        marks.place_on_plane(step=room.step, participant=room.people[index // 2], card_id=card.pk, x=index, y=9)
    room.merge(*room.people)
    assert [tally.places for tally in room.tallies] == [[(index, 9)] for index in range(4)]


@pytest.mark.parametrize(("each", "dots"), [(1, [1, 1]), (2, [0, 2])])
def test_merging_combines_dots_within_the_allowance(each: int, dots: list[int]) -> None:
    room = Room("choose", 2)
    for person, card in zip(room.people, room.cards, strict=False):
        marks.place_dots(step=room.step, participant=person, dots={card.pk: each})
    room.merge(*room.people)
    assert [tally.dots for tally in room.tallies[:2]] == dots


def test_a_reworded_card_is_asked_again_and_a_late_answer_to_its_old_text_is_refused() -> None:
    room = Room(people=0)
    phone, key = join(room.made, "Geai"), room.cards[0].pk
    vote = {"step": 3, "card": key, "answer": 1}
    send(phone, room.made, "answer", **vote)
    assert "restent attachées" in press(room.client, room.made, "reword", card=key, text="Aucun témoin")
    assert "reformulée" in send(phone, room.made, "answer", **vote)
    assert room.tallies[0].verdict == "" and "Témoins" in room.tallies[0].history[0]
    page = read(phone, room.home)
    assert "La carte 1 a changé" in page and f'name="version_{key}" value="2"' in page
    assert send(phone, room.made, "answer", **vote, **{f"version_{key}": 2}) == ""
    assert room.tallies[0].verdict == "consensus"
    assert "ne comptent plus" in press(room.client, room.made, "aside", card=key)
    assert "ne compte plus" in read(phone, room.home)


def test_a_closed_dot_vote_shows_the_text_that_was_voted_on() -> None:
    room = Room("choose", 1)
    marks.place_dots(step=room.step, participant=room.people[0], dots={room.cards[0].pk: 2})
    room.close()
    room.reword("Aucun témoin")
    marks.record_paper_votes(step=room.step, user=room.user, totals={room.cards[0].pk: 3})
    assert (room.tallies[0].text, room.tallies[0].dots) == ("Témoins", 5)
    assert "Aucun témoin" not in read(room.client, f"/workshops/{room.made.contribution.reference}/votes.csv")
    room.close(False)
    assert (room.tallies[0].text, room.tallies[0].dots) == ("Aucun témoin", 0)


def test_changing_what_a_project_does_asks_again_but_naming_its_owner_does_not() -> None:
    room = Room("project", 1)

    def edit(card: Card | None, **fields: str) -> Card:
        return projects.draft_project(
            step=room.step, participant=room.people[0], edit=projects.SheetEdit(fields, card=card)
        )

    sheet = edit(None, title="Radios", specific="Dix postes")
    editing.add_step(workshop=room.made, user=room.user, kind="consent")
    vote = workshops.step_under_way(room.made, room.user, 4)
    marks.answer_proposal(step=vote, participant=room.people[0], card_id=sheet.pk, answer=YES)
    assert edit(sheet, carrier="Mairie").version == 1
    edit(sheet, specific="Un poste")
    (tally,) = workshops.result(room.made, 4).count.tallies
    assert tally.verdict == "" and "Dix postes" in tally.history[0]


def test_a_group_inherits_objections_but_not_agreement() -> None:
    room = Room(people=1)
    room.answer(room.people[0], YES)
    room.answer(room.people[0], OBJECTION, 2)
    for pair in (room.cards[:2], room.cards[2:]):
        cards.group_cards(step=room.grouping, user=room.user, cards=pair, name="Autre chose")
    assert [tally.verdict for tally in room.tallies] == ["", "objection"]


def test_a_card_keeps_one_number_on_the_wall_the_phone_and_the_ballot() -> None:
    room = Room("choose", 0)
    cards.set_aside(card=room.cards[0], user=room.user)
    phone = join(room.made, "Geai")
    assert all("3.</strong> Eau" in read(phone, room.home + page) for page in ("", "screen/"))
    assert "3.Eau" in read_pdf(room.client, room.made, "ballots-3.pdf")


@pytest.mark.parametrize("seed", tiers.sample(range(8), range(2)))
def test_merging_rewording_or_going_back_never_lifts_an_objection(seed: int) -> None:
    rng, room = Random(seed), Room(people=4)
    objector = room.people[0]
    for person in room.people:
        room.answer(person, OBJECTION if person == objector else YES)
    for move in rng.choices(("merge", "reword", "back", "reopen", "agree", "leave"), k=14):
        if move == "merge" and len(room.people) > 1:
            duplicate, into = rng.sample(room.people, 2)
            objector = into if duplicate == objector else objector
            room.merge(duplicate, into)
        elif move == "reword":
            room.reword(rng.choice(("Témoins", "Aucun témoin", "Deux témoins")))
        elif move in ("back", "reopen"):
            workshops.step_under_way(room.made, room.user, rng.choice((1, 2)))
            workshops.step_under_way(room.made, room.user, 3)
            room.close(move == "back")
        elif move == "leave":
            people_actions.leave_workshop(participant=objector)
        else:
            for person in (one for one in room.people if one != objector):
                with suppress(NotAllowedError):  # the vote is closed
                    room.answer(person, YES)
        tally = room.tallies[0]
        assert (tally.verdict, [mark.reason for mark in tally.objections]) == ("objection", ["Motif P0"]), move
    room.close(False)
    for person in room.people:
        room.answer(person, YES)
    assert room.tallies[0].verdict == "consensus"


def test_no_history_of_two_identities_loses_an_objection_in_a_merge() -> None:
    rng, electorate = Random(1), decision.Electorate(1)
    for _ in range(1000):
        answers = [
            decision.Answer(voter, rng.choice(decision.CHOICES), version)
            for voter in "ab"
            for version in (1, 2, 3)
            if rng.random() < 0.6
        ]
        merged = [decision.Answer("a", one.choice, one.version) for one in decision.merge_identities(answers)]
        before, after = (decision.judge(each, electorate, version=3) for each in (answers, merged))
        assert after.is_objected == before.is_objected, answers


def test_an_added_consent_step_takes_the_project_sheets() -> None:
    made, user = workshops.workshop("innovation")
    assert editing.add_step(workshop=made, user=user, kind="consent").source.type == "project"


@pytest.mark.parametrize("button", ["close", "go", "end"])
def test_an_unfinished_objection_replaces_the_yes_and_closing_warns_of_it(button: str) -> None:
    room = Room(people=0)
    phone, card = join(room.made, "Héron"), room.cards[0].pk
    dashboard, typed = f"/workshops/{room.made.contribution.reference}/lead/", {"step": 1} if button == "go" else {}
    opened_before = room.client.get(dashboard, typed)
    for answer in (1, -1):
        assert send(phone, room.made, "answer", step=3, card=card, answer=answer) == ""
    warning = submit(room.client, opened_before, f"{dashboard}{button}/", follow=True, **typed)
    assert "Le vote reste ouvert" in warning.text
    page = read(room.client, dashboard)
    assert "sans motif : Héron" in page and "toutes les cartes : 1" in page
    press(room.client, room.made, button, **typed, objectors=Participant.objects.get().pk)
    assert room.made.steps.get(number=3).closed_at
    assert (room.tallies[0].yes, room.tallies[0].verdict) == (0, "objection")
    send(phone, room.made, "answer", step=3, card=card, answer=-1, reason="Trop cher")
    assert "Trop cher" in read(room.client, f"/workshops/{room.made.contribution.reference}/lead/?step=3")


def test_a_late_objection_reaches_the_facilitator_and_counts_only_if_the_vote_is_reopened() -> None:
    room = Room(people=0)
    phone, card = join(room.made, "Héron"), room.cards[0].pk
    send(phone, room.made, "answer", step=3, card=card, answer=1)
    steps_workshop.end_workshop(workshop=room.made, user=room.user)
    steps_workshop.set_report_public(workshop=room.made, user=room.user, is_public=True)
    for reason in ("", "Trop cher", ""):
        send(phone, room.made, "answer", step=3, card=card, answer=-1, reason=reason)
    assert OutgoingEmail.objects.get(dedupe__startswith="late-objection").user == room.user
    assert "après la clôture" in read(phone, room.home)
    report = read(Client(), f"/workshops/{room.made.contribution.reference}/")
    assert "Trop cher" not in report and "Objections reçues après la clôture" in report
    assert "non comptées" in room.tallies[0].verdict_lines[-1], "nor is it missing from a project's sheet and task"
    assert press(room.client, room.made, "end", stage="open").count("Trop cher") == 1
    assert room.tallies[0].verdict == "consensus"
    assert "Objection tardive" not in press(room.client, room.made, "reopen")
    assert (room.tallies[0].yes, room.tallies[0].objections[0].reason) == (0, "Trop cher")
