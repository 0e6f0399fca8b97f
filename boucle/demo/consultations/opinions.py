"""Seed an open consultation in which people vote on statements and are clustered into three opinion groups.

Some statements still await moderation.
"""

from random import Random
from typing import Any

from boucle.demo.consultations.context import SeedContext, get_deadline_in_days, load_data
from boucle.demo.plans.context import days_ago
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import rules
from boucle.together.consultations.ballots import validators
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.enums import AGREE, DISAGREE, PASS, Access, ItemType, Method
from boucle.together.consultations.models import Consultation, Item, Participant, Vote
from boucle.together.consultations.opinions import actions as opinions_actions
from boucle.together.consultations.rounds import actions as rounds_actions
from boucle.together.consultations.setup import actions as setup_actions

TITLE = "Couper qui, protéger qui ?"
SEED = 2027
STARTED_DAYS_AGO, PUBLISHED_DAYS_AGO, PENDING_DAYS_AGO = 6, 4, 0.6
MIN_VOTES_PER_PARTICIPANT = 24
PASS_RATE = 0.11
AGREE_RATES = {-2: 0.07, -1: 0.24, 0: 0.5, 1: 0.76, 2: 0.94}  # by leaning


def seed(context: SeedContext) -> None:
    content = load_data("opinions")
    with clock.freeze(days_ago(STARTED_DAYS_AGO)):
        consultation = context.create_consultation(
            content,
            Method.OPINIONS,
            Access.PUBLIC,
            is_hidden=False,
            is_open_to_statements=True,
        )
        items = [
            setup_actions.add_item(
                consultation=consultation, user=context.coordinator, type=ItemType.STATEMENT, text=statement["text"]
            )
            for statement in content["statements"]
        ]
        planned = rounds_actions.plan_round(
            consultation=consultation, user=context.coordinator, items=items, closes_at=get_deadline_in_days(24)
        )
        rounds_actions.open_round(round=planned, by=context.by)
        consultation.refresh_from_db()
        _seed_votes(consultation, items, content)
    _seed_statements(context, consultation, content)


def _seed_votes(consultation: Consultation, items: list[Item], content: dict[str, Any]) -> None:
    rng = Random(SEED)
    votes = []
    for tendency, people in enumerate(tendency["people"] for tendency in content["tendencies"]):
        for _ in range(people):
            participant, _code = answers.join_consultation(consultation=consultation)
            voted_indexes = sorted(rng.sample(range(len(items)), rng.randint(MIN_VOTES_PER_PARTICIPANT, len(items))))
            votes += [
                (participant, items[index], _sample_vote(rng, content["statements"][index]["leaning"][tendency]))
                for index in voted_indexes
            ]
    _bulk_create_votes(consultation=consultation, votes=votes)


def _sample_vote(rng: Random, leaning: int) -> int:
    if rng.random() < PASS_RATE:
        return PASS
    return AGREE if rng.random() < AGREE_RATES[leaning] else DISAGREE


def _bulk_create_votes(*, consultation: Consultation, votes: list[tuple[Participant, Item, int]]) -> int:
    rules.check_accepts_votes(consultation)
    if any(
        participant.consultation_id != consultation.pk or item.consultation_id != consultation.pk
        for participant, item, _ in votes
    ):
        raise NotAllowedError("A vote of another consultation.")
    rows = [
        Vote(consultation=consultation, participant=participant, item=item, value=validators.clean_value(item, value))
        for participant, item, value in votes
    ]
    return len(Vote.objects.bulk_create(rows, batch_size=2000))


def _seed_statements(context: SeedContext, consultation: Consultation, content: dict[str, Any]) -> None:
    with clock.freeze(days_ago(PUBLISHED_DAYS_AGO)):
        for text in content["brought"]:
            proposal = opinions_actions.submit_statement(consultation=consultation, text=text)
            lifecycle_actions.publish(contribution=proposal.contribution, by=context.by)
    with clock.freeze(days_ago(PENDING_DAYS_AGO)):
        for text in content["waiting"]:
            opinions_actions.submit_statement(consultation=consultation, text=text)
