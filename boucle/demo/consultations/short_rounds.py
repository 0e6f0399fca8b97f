"""Seed a Delphi with two short rounds. The second is open, so that a visitor can answer it."""

from random import Random
from typing import Any

from boucle.demo.consultations.context import SeedContext, get_deadline_in_days, load_data, sample_score
from boucle.demo.plans.context import days_ago
from boucle.foundation.core import clock
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import Item, Participant
from boucle.together.consultations.rounds import actions as rounds_actions
from boucle.together.consultations.setup import actions as setup_actions

TITLE = "Crue rapide : les douze premières heures"
CODE = "DEM0-C0DE-0001"
SEED = 12
STARTED_DAYS_AGO, SECOND_ROUND_DAYS_AGO = 4, 1
GROUP_SIZES, VISITOR_SCORE = (9, 8, 7), 5  # VISITOR_SCORE is the visitor's score in the first round


def seed(context: SeedContext) -> None:
    content = load_data("consent")["rounds"]
    rng = Random(SEED)
    with clock.freeze(days_ago(STARTED_DAYS_AGO)):
        consultation = context.create_consultation(content, Method.DELPHI, Access.PUBLIC, is_fast=True)
        groups = [
            setup_actions.add_group(consultation=consultation, user=context.coordinator, name=name)
            for name in content["families"]
        ]
        items = [
            setup_actions.add_item(
                consultation=consultation, user=context.coordinator, type=ItemType.SCALE, text=item["text"]
            )
            for item in content["items"]
        ]
        planned = rounds_actions.plan_round(consultation=consultation, user=context.coordinator, items=items)
        rounds_actions.open_round(round=planned, by=context.by)
        for family, group in enumerate(groups):
            for _ in range(GROUP_SIZES[family]):
                _seed_ballot(
                    rng,
                    *answers.join_consultation(consultation=consultation, group=group),
                    items,
                    content["items"],
                    family,
                )
        visitor, code = answers.join_consultation(consultation=consultation, group=groups[0], code=CODE)
        for item in items:
            answers.save_answer(participant=visitor, item=item, value=VISITOR_SCORE)
        answers.submit_ballot(participant=visitor, code=code)
    with clock.freeze(days_ago(SECOND_ROUND_DAYS_AGO)):
        rounds_actions.close_round(round=planned, by=context.by)
        unsettled = [item for item in consultation.items.all() if not item.verdict]
        second_round = rounds_actions.plan_round(
            consultation=consultation, user=context.coordinator, items=unsettled, closes_at=get_deadline_in_days(12)
        )
        rounds_actions.open_round(round=second_round, by=context.by)


def _seed_ballot(
    rng: Random, participant: Participant, code: str, items: list[Item], content: list[dict[str, Any]], family: int
) -> None:
    for item, each in zip(items, content, strict=True):
        answers.save_answer(
            participant=participant, item=item, value=sample_score(rng, each["first"][family], each["spread"])
        )
    answers.submit_ballot(participant=participant, code=code)
