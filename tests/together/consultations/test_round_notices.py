"""Reminders before a round's deadline, the facilitator's email after it, and a report without blank rows."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from boucle.foundation.core import clock
from boucle.foundation.messages import jobs
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.results import builders, report
from boucle.together.consultations.rounds import actions
from tests.factories import consultations, delphi
from tests.html_forms import submit

pytestmark = pytest.mark.django_db


def open_panel_round(length):
    """Of three panellists, one sends her answers, one leaves a draft and one never comes."""
    row = consultations.consultation(access="panel")
    people = consultations.invited(row, 3)
    item = consultations.item(row)
    round_ = consultations.open_round(row, [item], closes_at=clock.now() + length)
    sender, drafter = (answers.get_or_create_participant(code=each.code) for each in people[:2])
    for participant in (sender, drafter):
        answers.save_answer(participant=participant, item=item, value=8)
    answers.submit_ballot(participant=sender, code=people[0].code)
    return round_, [each.panellist.contact.email for each in people]


def list_reminded(round_, *left):
    """Return who has been reminded, after the worker has run twice at each of these times before the deadline."""
    found = []
    for each in left:
        with clock.freeze(round_.closes_at - each):
            actions.process_due_rounds()
            actions.process_due_rounds()
        found.append(
            sorted(OutgoingEmail.objects.filter(template="panel_reminder").values_list("contact__email", flat=True))
        )
    return found


def test_those_who_have_not_sent_their_answers_are_reminded_three_days_and_one_day_before():
    round_, (_sent, *others) = open_panel_round(timedelta(days=10))
    left = [timedelta(days=days) for days in (4, 3, 2, 1)]
    assert list_reminded(round_, *left) == [[], sorted(others), sorted(others), sorted(others * 2)]


def test_a_short_round_has_one_reminder_halfway():
    round_, (_sent, *others) = open_panel_round(timedelta(hours=4))
    assert list_reminded(round_, *(timedelta(hours=hours) for hours in (3, 1.9, 1))) == [
        [],
        sorted(others),
        sorted(others),
    ]


def test_the_facilitator_hears_that_a_round_closed_itself_and_of_its_drafts(mailoutbox):
    round_, _people = open_panel_round(timedelta(days=10))
    with clock.freeze(round_.closes_at):
        actions.process_due_rounds()
        jobs.send_all_due()
    [email] = [each for each in mailoutbox if each.to == [consultations.facilitator(round_.consultation).email]]
    assert [line[-2] for line in email.body.splitlines()[1:3]] == ["1", "1"]
    assert reverse("consultations:facilitate", args=[round_.consultation.contribution.reference]) in email.body


def test_whoever_closes_a_round_is_not_told():
    consultations.close_round(open_panel_round(timedelta(days=10))[0])
    assert not OutgoingEmail.objects.filter(dedupe__startswith="round-closed").exists()


def test_the_report_lists_the_open_questions_and_prints_only_answered_rows():
    row = consultations.consultation()
    question = consultations.item(row, ItemType.OPEN, "Qu’est-ce qui manque à la planification ?")
    round_ = consultations.open_round(row, [question])
    delphi.answer(round_, [question], [consultations.participant(row) for _ in range(5)], [["Des exercices."] * 5])
    consultations.close(row)
    client = Client()
    client.force_login(consultations.facilitator(row))
    submit(client, reverse("consultations:notes", args=[row.contribution.reference]), funding="La Région, seule.")
    row.refresh_from_db()
    page = Client().get(reverse("consultations:report", args=[row.contribution.reference])).text
    document = report.build_document(builders.build_method_report(row))
    assert "manque à la planification" in page and "La Région, seule." in page
    assert "<dd></dd>" not in page and "compléter" not in page
    assert document.parts[0].blocks[-1].rows[0][0] == question.text
    assert all(said for _topic, said in document.parts[-1].blocks[-1].rows)


@pytest.mark.parametrize("is_rated_twice", [True, False])
def test_feedback_is_promised_and_reported_only_for_a_proposal_that_is_rated_again(is_rated_twice):
    row = consultations.consultation(access="panel")
    people = consultations.invited(row, 6)
    rated, question = consultations.item(row), consultations.item(row, ItemType.OPEN)
    for item, value in ((rated, 8) if is_rated_twice else (question, "Des lampes"), (rated, 8)):
        round_ = consultations.open_round(row, [item])
        for each in people:
            participant = answers.get_or_create_participant(code=each.code)
            answers.save_answer(participant=participant, item=item, value=value)
            answers.submit_ballot(participant=participant, code=each.code)
        consultations.close_round(round_)
    promised = {each.context["shows_group"] for each in OutgoingEmail.objects.filter(context__round=2)}
    text = str(builders.build_method_report(consultations.close(row)))
    assert promised == {is_rated_twice}
    assert ("la médiane et les quartiles" in text, "Non connu" not in text) == (is_rated_twice, is_rated_twice)
