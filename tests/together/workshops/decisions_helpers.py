"""Helpers that `test_decisions.py` shares with other tests."""

from django.test import Client

from boucle.together.workshops.cards.actions import cards, marks
from boucle.together.workshops.enums import ConsentAnswer
from boucle.together.workshops.models import Participant
from boucle.together.workshops.people import actions as people_actions
from boucle.together.workshops.steps.actions import editing, running
from boucle.together.workshops.steps.tallies import Tally
from tests.factories import workshops


class Room:
    """Four cards, a grouping step, and a vote under way as step 3."""

    def __init__(self, kind: str = "consent", people: int = 3) -> None:
        self.made, self.user = workshops.workshop("free")
        self.cards = workshops.written(
            workshops.step_under_way(self.made, self.user, 1), "Témoins", "Radio", "Eau", "Soupe"
        )
        self.grouping, self.step = (
            editing.add_step(workshop=self.made, user=self.user, kind=one) for one in ("group", kind)
        )
        self.people = [workshops.participant(self.made, f"P{number}") for number in range(people)]
        workshops.step_under_way(self.made, self.user, 3)
        self.client, self.home = Client(), f"/w/{self.made.code}/"
        self.client.force_login(self.user)

    @property
    def tallies(self) -> list[Tally]:
        return workshops.result(self.made, 3).count.tallies

    def answer(self, person: Participant, answer: ConsentAnswer, card: int = 0) -> None:
        marks.answer_proposal(
            step=self.step, participant=person, card_id=self.cards[card].pk, answer=answer, reason=f"Motif {person}"
        )

    def reword(self, text: str) -> None:
        cards.update_card_text(card=self.cards[0], user=self.user, text=text)

    def close(self, is_closed: bool = True) -> None:
        running.set_vote_closed(step=self.step, user=self.user, is_closed=is_closed)

    def merge(self, duplicate: Participant, into: Participant) -> None:
        self.people.remove(duplicate)
        people_actions.merge_participants(duplicate=duplicate, into=into, user=self.user)
