"""With anonymity set, nothing reveals who answered: no page, no email and, once a round is closed, no row."""

import importlib
import re
from datetime import timedelta

import pytest
from django.db import IntegrityError, connection, transaction

from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.ballots.actions import answers, attendance, participants
from boucle.together.consultations.enums import Access, ItemType
from boucle.together.consultations.models import Attendance, Consultation, Group, Panellist, Round, Turnout
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.panel import turnout
from tests import scenes
from tests.factories import consultations as consultations_factories
from tests.renamed_models import FormerApps
from tests.together.consultations.anonymity_helpers import panel
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

pytestmark = [pytest.mark.essential, pytest.mark.django_db]


def answer(round_: Round, invitation: panel_actions.Invitation) -> None:
    participant = answers.get_or_create_participant(code=invitation.code)
    answers.save_answer(participant=participant, item=round_.asked.get().item, value=7)
    answers.submit_ballot(participant=participant, code=invitation.code)


@scenes.scene
def two_rounds() -> tuple[Consultation, list[panel_actions.Invitation]]:
    """Six carers answer both rounds; the one rescuer answers the first, then stops."""
    row = consultations_factories.consultation(access=Access.PANEL)
    carers, rescuer = panel(row, 6, "Soins"), panel(row, 1, "Secours")
    with clock.freeze(clock.now() + timedelta(days=1)):
        first = consultations_factories.open_round(row)
        for invitation in carers + rescuer:
            answer(first, invitation)
        consultations_factories.close_round(first)
    with clock.freeze(clock.now() + timedelta(days=9)):
        second = consultations_factories.open_round(row)
        for invitation in carers:
            answer(second, invitation)
        panel_actions.remind_nonrespondents(round=second, user=consultations_factories.facilitator(row))
        panel_actions.opt_out(panellist=rescuer[0].panellist)
    return row, carers + rescuer


def test_a_closed_round_has_counts_by_family_and_nobody_in_them(
    two_rounds: tuple[Consultation, list[panel_actions.Invitation]],
) -> None:
    row, _people = two_rounds
    assert Attendance.objects.count() == 6  # of the open round: its reminders need them
    consultations_factories.close(row)
    assert Attendance.objects.count() == 0
    turnouts = Turnout.objects.values_list("round__number", "group__name", "sent").order_by("round__number", "-sent")
    assert list(turnouts) == [(1, "Soins", 6), (1, None, 1), (2, "Soins", 6)]


def test_after_the_close_the_leaver_is_like_the_others_but_for_having_stopped(
    two_rounds: tuple[Consultation, list[panel_actions.Invitation]],
) -> None:
    """No column of the panel tells in which round somebody came, was late, or stopped."""
    row, _people = two_rounds
    consultations_factories.close(row)
    days = Panellist.objects.values_list("invited_on", "came_on", "reminded_on", "has_said").distinct().order_by()
    assert list(days) == [(clock.today(), clock.today(), None, True)]
    assert [one.left_on for one in Panellist.objects.exclude(left_on=None)] == [clock.today()]
    assert OutgoingEmail.objects.filter(template=Template.PANEL_REMINDER).count() == 0


def test_a_ballot_that_races_with_the_close_leaves_no_row_behind(
    two_rounds: tuple[Consultation, list[panel_actions.Invitation]],
) -> None:
    """The round was open when it was read, and is closed when the ballot is counted."""
    row, people = two_rounds
    second = row.rounds.get(number=2)
    consultations_factories.close_round(row.rounds.get(number=2))
    with pytest.raises(NotAllowedError):
        attendance.record_attendance(second, people[0].code)
    assert Attendance.objects.count() == 0


def test_attendances_stay_when_a_linking_key_is_stored() -> None:
    row = consultations_factories.consultation(access=Access.PANEL, is_anonymous=False)
    people = consultations_factories.invited(row, 2)
    round_ = consultations_factories.open_round(row)
    answer(round_, people[0])
    consultations_factories.close(row)
    assert (Attendance.objects.count(), Turnout.objects.count()) == (1, 0)
    assert turnout.count_turnout(row, Round.objects.get()).total.sent == 1


def test_counts_of_a_closed_round_are_those_that_it_had(
    two_rounds: tuple[Consultation, list[panel_actions.Invitation]],
) -> None:
    row, _people = two_rounds
    first = row.rounds.get(number=1)
    found = turnout.count_turnout(row, first)
    assert (found.total.invited, found.total.sent, found.others) == (7, 7, 0)
    assert [(str(line.group), line.invited, line.sent) for line in found.lines] == [("Soins", 6, 6), ("Secours", 1, 0)]


def test_a_family_of_one_is_never_revealed_nor_found_by_subtraction(
    two_rounds: tuple[Consultation, list[panel_actions.Invitation]],
) -> None:
    """Whether the one rescuer answered (round 1) or not (round 2), the same is shown."""
    row, _people = two_rounds
    for number in (1, 2):
        shown = turnout.get_display_turnout(row, row.rounds.get(number=number))
        assert [(str(line.group), line.invited, line.sent) for line in shown.lines] == [
            ("Soins", 6, "masqué"),
            ("Secours", 1, "masqué"),
        ]
    assert shown.total.sent == "5 ou plus"
    assert shown.total.left == "moins de 5"


@pytest.mark.parametrize(
    ("count", "whole", "turnouts"),
    [
        (0, 40, "moins de 5"),
        (4, 40, "moins de 5"),
        (5, 40, 5),
        (35, 40, 35),
        (36, 40, "36 ou plus"),
        (40, 40, "36 ou plus"),
    ],
)
def test_neither_a_few_nor_all_but_a_few_are_revealed(count: int, whole: int, turnouts: object) -> None:
    assert turnout.mask_extreme_count(count, whole, 5) == turnouts


@pytest.mark.parametrize("route", ["panel", "facilitate", "rounds", "letters", "close"])
def test_pages_are_the_same_whoever_of_the_panel_answered(route: str) -> None:
    """The same count, by other people: not one character of the page changes."""
    pages, now = [], clock.now()
    for chosen in (slice(0, 3), slice(3, 6)):
        with transaction.atomic(), clock.freeze(now):  # pages show the current minute, and that of the opening
            row = consultations_factories.consultation(access=Access.PANEL)
            user = consultations_factories.facilitator(row)
            people = [
                panel_actions.invite_person(
                    consultation=row, user=user, details=ContactDetails(name=f"Personne {number}")
                )
                for number in range(6)
            ]
            round_ = consultations_factories.open_round(row, [consultations_factories.item(row, text="Une question ?")])
            for one in people[chosen]:
                answer(round_, one)
            panel_actions.opt_out(panellist=people[5 if chosen.start == 0 else 0].panellist)
            page = client_for(user).get(consultation_url(row, route)).content.decode()
            pages.append(neutral(page, row, [one.panellist for one in people]))
    assert pages[0] == pages[1]


def neutral(page: str, row: Consultation, people: list[Panellist]) -> str:
    """Without what differs between two consultations, and what is drawn for each request."""
    page = re.sub(r'name="(csrfmiddlewaretoken|form_key)" value="[^"]+"', "", page)
    page = re.sub(r'name="items" value="\d+"', "", page)
    page = page.replace(row.contribution.reference, "REF").replace(
        text.apply_french_spacing(row.contribution.title), "TITRE"
    )
    page = page.replace(row.contribution.territory.slug, "LIEU").replace(row.contribution.territory.name, "Lieu")
    page = page.replace(consultations_factories.facilitator(row).name, "Animation").replace(row.rule_hash, "HASH")
    for number, one in enumerate(people):
        page = re.sub(rf"\b(who_|panel/|name=\"who\" value=\"){one.pk}\b", rf"\g<1>n{number}", page)
    return page


def test_the_facilitator_strikes_somebody_and_sees_it_but_not_who_stopped_alone() -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    people = consultations_factories.invited(row, 3)
    panel_actions.opt_out(panellist=people[0].panellist)
    client = client_for(consultations_factories.facilitator(row))
    assert "retirée du panel" not in client.get(consultation_url(row, "panel")).content.decode()
    page = client.post(consultation_url(row, "panel_leave", people[1].panellist.pk), follow=True).content.decode()
    assert page.count("removed from the panel") == 1
    assert [one.is_struck for one in Panellist.objects.order_by("pk")] == [False, True, False]


def test_a_reminder_reveals_no_count(two_rounds: tuple[Consultation, list[panel_actions.Invitation]]) -> None:
    row, _people = two_rounds
    with clock.freeze(clock.now() + timedelta(days=12)):
        page = (
            client_for(consultations_factories.facilitator(row))
            .post(consultation_url(row, "panel_remind"), follow=True)
            .content.decode()
        )
    assert "Reminders are queued for those who have not answered. Nobody sees who they are." in page
    assert "Fewer than 5 answers are missing." in page
    assert "reminded on" not in page


def test_a_reissued_letter_is_the_same_for_whoever_answered_and_counts_nobody_twice() -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    user = consultations_factories.facilitator(row)
    people = [
        panel_actions.invite_person(consultation=row, user=user, details=ContactDetails(name=name))
        for name in ("Anne", "Bob")
    ]
    round_ = consultations_factories.open_round(row, [consultations_factories.item(row, ItemType.SCALE)])
    answer(round_, people[0])
    client = client_for(user)
    assert "has opened the previous one" not in client.get(consultation_url(row, "letters")).content.decode()
    page = client.post(consultation_url(row, "letters"), {"who": [one.panellist.pk for one in people]})
    first, second = (letter["code"] for letter in page.context["letters"])
    assert [consultations_queries.find_panellist_by_code(code) for code in (first, second)] == [
        one.panellist for one in people
    ]
    with pytest.raises(participants.AlreadyAnsweredError):
        answers.get_or_create_participant(code=first)
    consultations_factories.close_round(round_)
    assert answers.get_or_create_participant(code=first) != answers.get_or_create_participant(code=people[0].code)


def test_the_same_family_is_counted_once_in_a_round(
    two_rounds: tuple[Consultation, list[panel_actions.Invitation]],
) -> None:
    row, _people = two_rounds
    first = row.rounds.get(number=1)
    for group in (Group.objects.get(name="Soins"), None):
        with pytest.raises(IntegrityError), transaction.atomic():
            Turnout.objects.create(round=first, group=group, sent=1)


def test_nobody_is_struck_who_has_not_left() -> None:
    somebody = consultations_factories.invited(consultations_factories.consultation(access=Access.PANEL), 1)[
        0
    ].panellist
    somebody.is_struck = True
    with pytest.raises(IntegrityError), transaction.atomic():
        somebody.save()


def test_what_was_anonymous_before_is_reduced_by_the_migration(
    two_rounds: tuple[Consultation, list[panel_actions.Invitation]],
) -> None:
    row, people = two_rounds
    consultations_factories.close(row)
    first = row.rounds.get(number=1)
    Turnout.objects.all().delete()
    Panellist.objects.update(has_said=False, came_on=clock.today() - timedelta(days=3), reminded_on=clock.today())
    for one in people:
        Attendance.objects.create(panellist=one.panellist, round=first)
    migration = importlib.import_module("boucle.together.consultations.migrations.0004_forget_who_sent")
    migration.forget(FormerApps(), connection.schema_editor())
    assert Attendance.objects.count() == 0
    turnouts = Turnout.objects.values_list("group__name", "sent").order_by("-sent")
    assert list(turnouts) == [("Soins", 6), (None, 1)]
    days = Panellist.objects.values_list("came_on", "reminded_on", "has_said").distinct().order_by()
    assert list(days) == [(clock.today(), None, True)]


def test_a_masked_turnout_is_not_given_away_by_the_count_of_those_who_are_late() -> None:
    row = consultations_factories.consultation(access=Access.PANEL, is_anonymous=True)
    consultations_factories.invited(row, 9)
    round_ = consultations_factories.open_round(row)
    assert turnout.get_display_turnout(row, round_).total.sent == "moins de 5"
    assert turnout.format_nonrespondent_count(row).startswith("Moins de 5 personnes ont répondu")
