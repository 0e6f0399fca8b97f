"""A workshop under way, and people in it."""

from boucle.foundation.accounts.models import User
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.together.workshops.cards.actions import cards
from boucle.together.workshops.models import Card, Participant, Step, Workshop
from boucle.together.workshops.people import actions as people_actions
from boucle.together.workshops.results.result import StepResult
from boucle.together.workshops.steps.actions import workshop as steps_workshop
from boucle.together.workshops.steps.board import load_board
from tests.factories import accounts, contributions

TEXT = "Ce qui est décidé devient une action du plan."


def workshop(chain: str = "innovation", *, place: Territory | None = None) -> tuple[Workshop, User]:
    """In preparation, and whoever facilitates it."""
    place = place or territories_actions.open_territory(territory=contributions.commune())
    user = accounts.coordinator(place)
    made = steps_workshop.create_workshop(territory=place, user=user, title="Après l’exercice", text=TEXT, chain=chain)
    return made, user


def step_under_way(made: Workshop, user: User, number: int) -> Step:
    """Goes to a step of the workshop."""
    opened = steps_workshop.go_to_step(workshop=made, user=user, number=number)
    step = opened.steps.get(number=number)
    step.workshop = opened
    return step


def participant(made: Workshop, nickname: str) -> Participant:
    return people_actions.join_workshop(workshop=made, nickname=nickname)[0]


def written(step: Step, *texts: str, author: Participant | None = None) -> list[Card]:
    return [cards.create_card(step=step, text=text, author=author) for text in texts]


def result(made: Workshop, number: int) -> StepResult:
    board = load_board(Workshop.objects.get(pk=made.pk))
    return StepResult(board, next(step for step in board.steps if step.number == number))
