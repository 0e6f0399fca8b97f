"""Rounds are append-only; each error in preparing, opening and closing has a message."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.db import DatabaseError, IntegrityError, transaction
from django.template.loader import render_to_string
from django.urls import reverse

from boucle.foundation.core import clock
from boucle.foundation.core.formatting import format_datetime
from boucle.foundation.lifecycle.enums import LinkType, State
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError, Principal
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.enums import Access, ItemType, Method, Stage
from boucle.together.consultations.models import Consultation, Round
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.rounds import actions as rounds_actions
from boucle.together.consultations.setup import actions as setup_actions
from tests import scenes
from tests.factories import accounts, contributions
from tests.factories import consultations as consultations_factories

pytestmark = pytest.mark.django_db

HOUR = timedelta(hours=1)


@scenes.scene
def row() -> Consultation:
    return consultations_factories.consultation()


def planned(row: Consultation, **fields: Any) -> Round:
    return rounds_actions.plan_round(
        consultation=row,
        user=consultations_factories.facilitator(row),
        **{"items": [consultations_factories.item(row)], **fields},
    )


def opened(row: Consultation, round_: Round) -> Round:
    return rounds_actions.open_round(round=round_, by=Principal(user=consultations_factories.facilitator(row)))


def test_a_consultation_is_linked_to_what_it_may_change() -> None:
    place = contributions.commune()
    lesson = contributions.contribution(territory=place)
    row = consultations_factories.consultation(territory=place, about=lesson)
    link = row.contribution.links_out.get()
    assert (link.target, link.type) == (lesson, LinkType.CHANGES)


def test_the_first_round_locks_the_rule_and_publishes(row: Consultation, in_english: None) -> None:
    round_ = opened(row, planned(row))
    row = consultations_queries.find_consultation(row.contribution.reference) or row
    assert (row.stage, row.contribution.state, round_.is_open) == (Stage.OPEN, State.PUBLISHED, True)
    assert row.rule_locked_at is not None and len(row.rule_hash) == 64
    with pytest.raises(NotAllowedError, match="it can no longer change"):
        setup_actions.update_rule(consultation=row, user=consultations_factories.facilitator(row), rule={})


def test_the_database_protects_a_locked_rule_and_an_opened_round(row: Consultation) -> None:
    round_ = opened(row, planned(row))
    for broken in (
        lambda: Consultation.objects.filter(pk=row.pk).update(rule={"scale": [1, 5]}),
        lambda: Round.objects.filter(pk=round_.pk).delete(),
    ):
        with pytest.raises((IntegrityError, DatabaseError)), transaction.atomic():
            broken()


def test_each_round_emails_remaining_panellists_and_reinvites_absent_ones() -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    stays, other, leaves = consultations_factories.invited(row, 3)
    first = opened(row, planned(row))
    assert OutgoingEmail.objects.filter(template=Template.PANEL_INVITATION).count() == 3
    answers.get_or_create_participant(code=stays.code)
    panel_actions.opt_out(panellist=leaves.panellist)
    consultations_factories.close_round(first)
    before = list(OutgoingEmail.objects.values_list("pk", flat=True))
    opened(row, planned(row))
    emails = OutgoingEmail.objects.exclude(pk__in=before).values_list("template", "contact")
    assert set(emails) == {
        (Template.PANEL_ROUND, stays.panellist.contact_id),
        (Template.PANEL_INVITATION, other.panellist.contact_id),
    }


def test_a_round_that_opens_at_its_hour_closes_at_its_hour(row: Consultation) -> None:
    now = clock.now()
    planned(row, opens_at=now + HOUR, closes_at=now + 2 * HOUR)
    assert rounds_actions.process_due_rounds() == 0
    with clock.freeze(now + HOUR):
        assert rounds_actions.process_due_rounds() == 1
        assert consultations_queries.find_open_round(row) is not None
    with clock.freeze(now + 2 * HOUR):
        assert (rounds_actions.process_due_rounds(), rounds_actions.process_due_rounds()) == (1, 0)
    assert Consultation.objects.get().stage == Stage.BETWEEN


def test_a_planned_round_whose_panel_is_missing_waits_for_its_facilitator() -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    planned(row, opens_at=clock.now() - HOUR)
    assert rounds_actions.process_due_rounds() == 0
    assert Consultation.objects.get().stage == Stage.DRAFT


def test_closing_the_whole_closes_its_round(row: Consultation) -> None:
    round_ = consultations_factories.open_round(row)
    closed = consultations_factories.close(row)
    round_.refresh_from_db()
    assert (closed.stage, round_.is_open, closed.closed_at is not None) == (Stage.CLOSED, False, True)


def test_each_opening_and_close_invalidates_the_public_pages(row: Consultation) -> None:
    place = row.contribution.territory

    def revision() -> int:
        place.refresh_from_db()
        return place.revision

    seen = [revision()]
    round_ = consultations_factories.open_round(row)
    seen.append(revision())
    consultations_factories.close_round(round_)
    seen.append(revision())
    consultations_factories.close(row)
    seen.append(revision())
    assert seen == sorted(set(seen))


def test_a_planned_round_can_be_edited_and_an_open_one_only_extended(row: Consultation) -> None:
    user, round_ = consultations_factories.facilitator(row), planned(row)
    other = consultations_factories.item(row)
    changed = rounds_actions.update_round(
        round=round_, user=user, items=[other], introduction="Bonjour", closes_at=None
    )
    assert ([a.item for a in changed.asked.all()], changed.introduction) == ([other], "Bonjour")
    round_ = opened(row, changed)
    later = clock.now() + HOUR
    assert rounds_actions.extend_round(round=round_, user=user, closes_at=later).closes_at == later
    assert Consultation.objects.get().closes_at == later


def test_the_panel_is_told_once_of_a_new_end_date(row: Consultation) -> None:
    consultations_factories.invited(row, 2)
    round_ = opened(row, planned(row, closes_at=clock.now() + 48 * HOUR))
    sooner = clock.now() + HOUR
    for _ in range(2):
        rounds_actions.extend_round(round=round_, user=consultations_factories.facilitator(row), closes_at=sooner)
    first, _ = OutgoingEmail.objects.filter(template=Template.PANEL_ROUND)
    text = render_to_string("messages/mail/panel_round.txt", first.context)
    assert text.startswith("Nouvelle date de fin") and format_datetime(sooner) in text


def test_a_reason_typed_while_the_round_closes_is_given_back(client) -> None:
    row = consultations_factories.consultation(access=Access.PUBLIC)
    round_ = consultations_factories.open_round(row)
    _, code = consultations_factories.participant(row)
    consultations_factories.close_round(round_)
    page = client.post(reverse("consultations:answer", args=[code, 1]), {"reason": "Le pont <ferme>"})
    assert page.status_code == 409 and "Le pont &lt;ferme&gt;</textarea>" in page.text


def alone(row: Consultation) -> None:
    consultations_factories.invited(row, 1)
    opened(row, planned(row))


def twice(row: Consultation) -> None:
    round_ = planned(row)
    opened(row, round_)
    opened(row, round_)


def two_at_once(row: Consultation) -> None:
    opened(row, planned(row))
    opened(row, planned(row))


def emptied(row: Consultation) -> None:
    item = consultations_factories.item(row)
    round_ = planned(row, items=[item])
    setup_actions.delete_item(item=item, user=consultations_factories.facilitator(row))
    opened(row, round_)


def late_change(row: Consultation) -> None:
    round_ = opened(row, planned(row))
    rounds_actions.update_round(
        round=round_, user=consultations_factories.facilitator(row), items=[consultations_factories.item(row)]
    )


def closed_end(row: Consultation) -> None:
    round_ = opened(row, planned(row))
    rounds_actions.extend_round(
        round=round_, user=consultations_factories.facilitator(row), closes_at=clock.now() - HOUR
    )


def end_of_a_closed_one(row: Consultation) -> None:
    round_ = consultations_factories.close_round(opened(row, planned(row)))
    rounds_actions.extend_round(round=round_, user=consultations_factories.facilitator(row), closes_at=None)


def closed_twice(row: Consultation) -> None:
    opened(row, planned(row))
    consultations_factories.close(row)
    consultations_factories.close(row)


def asked_then_changed(row: Consultation) -> None:
    item = consultations_factories.item(row)
    opened(row, planned(row, items=[item]))
    setup_actions.update_item(item=item, user=consultations_factories.facilitator(row), text="Autre chose")


def asked_then_removed(row: Consultation) -> None:
    item = consultations_factories.item(row)
    opened(row, planned(row, items=[item]))
    setup_actions.delete_item(item=item, user=consultations_factories.facilitator(row))


def asked_then_moved(row: Consultation) -> None:
    item = consultations_factories.item(row)
    opened(row, planned(row, items=[item]))
    setup_actions.move_item(item=item, user=consultations_factories.facilitator(row), is_up=True)


def unwritten(row: Consultation) -> None:
    consultations_factories.item(row, text=" \n")


def untitled(row: Consultation) -> None:
    place = row.contribution.territory
    setup_actions.create_consultation(
        territory=place, user=accounts.coordinator(place), title=" ", text="", method=Method.VOTE
    )


def nameless_group(row: Consultation) -> None:
    setup_actions.add_group(consultation=row, user=consultations_factories.facilitator(row), name=" ")


def item_after_the_close(row: Consultation) -> None:
    opened(row, planned(row))
    consultations_factories.close(row)
    consultations_factories.item(row)


def broken_rule(row: Consultation) -> None:
    setup_actions.update_rule(consultation=row, user=consultations_factories.facilitator(row), rule=[1])


def no_lines(row: Consultation) -> None:
    setup_actions.import_items(
        consultation=row, user=consultations_factories.facilitator(row), type=ItemType.SCALE, lines=[" "]
    )


ERROR_CASES: tuple[tuple[Callable[[Consultation], object], Access, str], ...] = (
    (lambda row: planned(row, items=[]), Access.PUBLIC, "A round must have at least one question."),
    (
        lambda row: planned(row, opens_at=clock.now() + HOUR, closes_at=clock.now()),
        Access.PUBLIC,
        "A round ends after it begins.",
    ),
    (
        lambda row: (planned(row), planned(row)),
        Access.PUBLIC,
        "The next round is already planned: open it, or change it.",
    ),
    (alone, Access.PANEL, "Invite at least two people: the answers of a panel of one could not stay anonymous."),
    (twice, Access.PUBLIC, "This round was opened already."),
    (two_at_once, Access.PUBLIC, "Another round is open: close it first."),
    (emptied, Access.PUBLIC, "A round must have at least one question."),
    (late_change, Access.PUBLIC, "This round has opened: its questions can no longer change."),
    (closed_end, Access.PUBLIC, "This end date has passed: choose a later one, or close the round."),
    (end_of_a_closed_one, Access.PUBLIC, "This round is not open."),
    (lambda row: consultations_factories.close_round(planned(row)), Access.PUBLIC, "This round is not open."),
    (
        lambda row: consultations_factories.close(row),
        Access.PUBLIC,
        "Nothing was asked yet: there is nothing to close.",
    ),
    (closed_twice, Access.PUBLIC, "This consultation is closed."),
    (
        asked_then_changed,
        Access.PUBLIC,
        "This has already been asked and can never be changed. Add another question.",
    ),
    (
        asked_then_removed,
        Access.PUBLIC,
        "This has already been asked and can never be changed. Add another question.",
    ),
    (
        asked_then_moved,
        Access.PUBLIC,
        "This has already been asked and can never be changed. Add another question.",
    ),
    (unwritten, Access.PUBLIC, "Enter the question text."),
    (untitled, Access.PUBLIC, "Enter a title for the consultation."),
    (nameless_group, Access.PUBLIC, "Enter the group name."),
    (item_after_the_close, Access.PUBLIC, "This consultation is closed."),
    (broken_rule, Access.PUBLIC, "The rule is a list of names and values."),
    (no_lines, Access.PUBLIC, "Enter one question per line."),
)


@pytest.mark.parametrize(("wrong", "access", "sentence"), ERROR_CASES)
def test_each_disallowed_action_raises_an_error_with_a_message(
    wrong: Callable[[Consultation], object], access: Access, sentence: str, in_english: None
) -> None:
    row = consultations_factories.consultation(access=access)
    with pytest.raises(NotAllowedError) as error:
        wrong(row)
    assert str(error.value) == sentence


@pytest.mark.parametrize(
    ("method", "rule", "sentence"),
    [
        (Method.VOTE, {"majority": "mine"}, "“majority” must be one of: simple, absolute, two-thirds."),
        (Method.VOTE, {"majority": "simple", "quorum": 3}, "Unknown name in the rule: “quorum”."),
        (Method.CONSENT, {"review_months": 0}, "“review_months” must be a whole number from 1 to 60."),
        (
            Method.BUDGET,
            {"ballot": "dots", "allocation": "greedy"},
            "“budget” must be a whole number from 1 to 1000000000000.",
        ),
        (Method.OPINIONS, {"minimum_group": 1}, "“minimum_group” must be a whole number from 2 to 1000."),
    ],
)
def test_an_unparsable_rule_is_rejected(method: Method, rule: dict[str, Any], sentence: str, in_english: None) -> None:
    row = consultations_factories.consultation(method)
    with pytest.raises(NotAllowedError) as error:
        setup_actions.update_rule(consultation=row, user=consultations_factories.facilitator(row), rule=rule)
    assert str(error.value) == sentence


def test_a_stranger_does_none_of_it(row: Consultation) -> None:
    somebody, item, round_ = accounts.stranger(), consultations_factories.item(row), planned(row)
    for forbidden in (
        lambda: rounds_actions.plan_round(consultation=row, user=somebody, items=[item]),
        lambda: rounds_actions.open_round(round=round_, by=Principal(user=somebody)),
        lambda: rounds_actions.open_round(round=round_, by=Principal()),
        lambda: rounds_actions.close_consultation(consultation=row, by=Principal(user=somebody)),
        lambda: rounds_actions.update_round(round=round_, user=somebody, items=[item]),
        lambda: rounds_actions.extend_round(round=round_, user=somebody, closes_at=None),
        lambda: setup_actions.add_item(consultation=row, user=somebody, type=ItemType.OPEN, text="Quoi ?"),
        lambda: setup_actions.import_items(consultation=row, user=somebody, type=ItemType.OPEN, lines=["Quoi ?"]),
        lambda: setup_actions.update_item(item=item, user=somebody, text="Quoi ?"),
        lambda: setup_actions.move_item(item=item, user=somebody, is_up=True),
        lambda: setup_actions.delete_item(item=item, user=somebody),
        lambda: setup_actions.update_rule(consultation=row, user=somebody, rule=row.rule),
        lambda: setup_actions.add_group(consultation=row, user=somebody, name="Soins"),
        lambda: setup_actions.update_settings(consultation=row, user=somebody, title="Quoi ?", text=""),
    ):
        with pytest.raises(ForbiddenError):
            forbidden()


def test_items_trade_places_around_what_was_asked(row: Consultation) -> None:
    user = consultations_factories.facilitator(row)
    first, asked, last = (consultations_factories.item(row, text=text) for text in ("un", "deux", "trois"))
    consultations_factories.open_round(row, [asked])
    setup_actions.move_item(item=last, user=user, is_up=True)
    assert [item.text for item in row.items.all()] == ["trois", "deux", "un"]
    first.refresh_from_db()
    setup_actions.move_item(item=first, user=user, is_up=False)
    assert [item.text for item in row.items.all()] == ["trois", "deux", "un"]


def test_adding_many_lines_creates_no_duplicates_and_can_be_repeated(row: Consultation) -> None:
    consultations_factories.item(row, text="Prévenir les voisins")
    lines = ["prévenir les voisins", "Ouvrir une salle", " Ouvrir  une salle "]
    for expected in (1, 0):
        found = setup_actions.import_items(
            consultation=row, user=consultations_factories.facilitator(row), type=ItemType.SCALE, lines=lines
        )
        assert (len(found.created), len(found.duplicates)) == (expected, 3 - expected)
    assert row.items.count() == 2


def test_a_stale_copy_of_a_round_cannot_close_it_again(row: Consultation) -> None:
    stale = Round.objects.get(pk=consultations_factories.open_round(row).pk)
    consultations_factories.close(row)
    with pytest.raises(NotAllowedError):
        consultations_factories.close_round(stale)
    assert Consultation.objects.get(pk=row.pk).stage == Stage.CLOSED
