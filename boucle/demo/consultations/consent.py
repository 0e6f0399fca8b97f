"""Seed two decisions by consent (a proposal passes unless someone objects).

One was adopted after two objections. The other is open, so that a demo visitor can take part.
"""

from typing import Any

from boucle.demo.consultations.context import SeedContext, get_deadline_in_days, load_data
from boucle.demo.plans.context import days_ago
from boucle.foundation.core import clock
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.consent import actions as consent_actions
from boucle.together.consultations.decisions import actions as decisions_actions
from boucle.together.consultations.enums import Access, Method, ObjectionOutcome
from boucle.together.consultations.models import Consultation, Objection, Participant, Remark
from boucle.together.consultations.rounds import actions as rounds_actions

TITLE = "Prêter les clés des halls frais aux voisins pendant la canicule"
CODE = "DEM0-C0DE-0002"
STARTED_DAYS_AGO, REACTED_DAYS_AGO, OBJECTED_DAYS_AGO, AMENDED_DAYS_AGO, CLOSED_DAYS_AGO, DECIDED_DAYS_AGO = (
    28,
    25,
    22,
    19,
    15,
    13,
)
OPEN_STARTED_DAYS_AGO, OPEN_OBJECTED_DAYS_AGO = 5, 2
PARTICIPANT_COUNT = 9


def seed(context: SeedContext) -> None:
    content = load_data("consent")
    _seed_closed(context, content["done"])
    _seed_open(context, content["open"])


def _start_process(context: SeedContext, content: dict[str, Any]) -> Consultation:
    consultation = context.create_consultation(content, Method.CONSENT, Access.PUBLIC)
    consent_actions.save_proposal(consultation=consultation, user=context.coordinator, text=content["first"])
    consent_actions.start_consent(consultation=consultation, user=context.coordinator)
    return consultation


def _seed_questions(context: SeedContext, content: dict[str, Any], participants: list[tuple[Participant, str]]) -> None:
    for (participant, _code), (question, answer) in zip(participants, content["questions"], strict=False):
        remark: Remark = consent_actions.ask_question(participant=participant, text=question)
        consent_actions.answer_question(remark=remark, user=context.coordinator, text=answer)


def _seed_reactions(content: dict[str, Any], participants: list[tuple[Participant, str]]) -> None:
    for (participant, _code), text in zip(participants[2:], content["reactions"], strict=False):
        consent_actions.react_to_proposal(participant=participant, text=text)


def _seed_objections(content: dict[str, Any], participants: list[tuple[Participant, str]]) -> list[Objection]:
    return [
        consent_actions.raise_objection(
            participant=participant, reason=objection["reason"], amendment=objection["amendment"]
        )
        for (participant, _code), objection in zip(participants[1::4], content["objections"], strict=False)
    ]


def _seed_closed(context: SeedContext, content: dict[str, Any]) -> None:
    user = context.coordinator
    with clock.freeze(days_ago(STARTED_DAYS_AGO)):
        consultation = _start_process(context, content)
        participants = [answers.join_consultation(consultation=consultation) for _ in range(PARTICIPANT_COUNT)]
        _seed_questions(context, content, participants)
    with clock.freeze(days_ago(REACTED_DAYS_AGO)):
        consent_actions.go_to_next_step(consultation=consultation, user=user)
        _seed_reactions(content, participants)
    with clock.freeze(days_ago(OBJECTED_DAYS_AGO)):
        consent_actions.go_to_next_step(consultation=consultation, user=user)
        objections = _seed_objections(content, participants)
    with clock.freeze(days_ago(AMENDED_DAYS_AGO)):
        consent_actions.go_to_next_step(consultation=consultation, user=user)
        _resolve_objections(context, consultation, content, objections)
        consent_actions.go_to_next_step(consultation=consultation, user=user)
        for (participant, code), value in zip(participants, content["answers"], strict=True):
            consent_actions.cast_final_vote(participant=participant, code=code, value=value)
    with clock.freeze(days_ago(CLOSED_DAYS_AGO)):
        rounds_actions.close_consultation(consultation=consultation, by=context.by)
    with clock.freeze(days_ago(DECIDED_DAYS_AGO)):
        _seed_decision(context, consultation, content)


def _resolve_objections(
    context: SeedContext, consultation: Consultation, content: dict[str, Any], objections: list[Objection]
) -> None:
    pairs = list(zip(objections, content["objections"], strict=True))
    integrated = {
        objection.pk: each["resolution"] for objection, each in pairs if each["fate"] == ObjectionOutcome.INTEGRATED
    }
    consent_actions.amend_proposal(
        consultation=consultation,
        user=context.coordinator,
        text=content["second"],
        note=content["note"],
        integrates=integrated,
    )
    for objection, each in pairs:
        if each["fate"] == ObjectionOutcome.LIFTED:
            consent_actions.lift_objection(
                objection=objection, participant=objection.participant, resolution=each["resolution"]
            )


def _seed_decision(context: SeedContext, consultation: Consultation, content: dict[str, Any]) -> None:
    outcomes = {item: decisions_actions.ItemOutcome(True, content["outcome"]) for item in consultation.items.all()}
    decisions_actions.publish_decision(
        consultation=consultation,
        user=context.coordinator,
        text=content["decision"],
        review_on=get_deadline_in_days(365).date(),
        outcomes=outcomes,
    )


def _seed_open(context: SeedContext, content: dict[str, Any]) -> None:
    with clock.freeze(days_ago(OPEN_STARTED_DAYS_AGO)):
        consultation = _start_process(context, content)
        participants = [answers.join_consultation(consultation=consultation) for _ in range(PARTICIPANT_COUNT)]
        answers.join_consultation(consultation=consultation, code=CODE)
        _seed_questions(context, content, participants)
        consent_actions.go_to_next_step(consultation=consultation, user=context.coordinator)
        _seed_reactions(content, participants)
    with clock.freeze(days_ago(OPEN_OBJECTED_DAYS_AGO)):
        consent_actions.go_to_next_step(consultation=consultation, user=context.coordinator)
        _seed_objections(content, participants)
