"""Participants' pages and emails stay accurate before the opening, after the end, and when one person has two codes."""

from datetime import timedelta

import pytest
from django.core import mail

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import jobs
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.budget import presentation, results
from boucle.together.consultations.consent import actions as consent_actions
from boucle.together.consultations.consent import quorum
from boucle.together.consultations.enums import Access, ConsentStep, ItemType, Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.panel import turnout
from boucle.together.consultations.setup.decision_rule import DEFAULT_RULES
from tests.factories import consultations as consultations_factories
from tests.together.consultations import consent_factory
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("in_english")]


def read(path: str, status: int = 200) -> str:
    page = client_for().get(path, follow=True)
    assert page.status_code == status, page.content.decode()[:1000]
    return page.content.decode()


def newest(row: Consultation) -> str:
    """Return the code in the last email to the first panellist."""
    email = OutgoingEmail.objects.filter(contact=row.panel.earliest("pk").contact).latest("pk")
    return str(email.once["private_path"].split("/")[2])


def test_before_the_opening_a_code_leads_to_no_missing_page() -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    one = consultations_factories.invited(row)[0]
    assert (
        turnout.get_display_turnout(consultations_factories.consultation(), None).total.came == 0
    )  # not "fewer than 5" of nobody
    page = read(f"/take-part/{one.code}/")
    assert "It has not opened yet" in page and f'href="{consultation_url(row, "consultation")}"' not in page
    consultations_factories.open_round(row, [consultations_factories.item(row), consultations_factories.item(row)])
    page = read(f"/take-part/{one.code}/")
    assert f'href="{consultation_url(row, "consultation")}"' in page
    assert page.index("No answers yet") < page.index('id="questions"')  # on a telephone the button comes first


def test_without_invitees_the_dashboard_offers_no_reminder_and_promises_none() -> None:
    row = consultations_factories.consultation(Method.VOTE)
    consultations_factories.open_round(row, [consultations_factories.item(row, ItemType.PROPOSAL)])
    dashboard = client_for(consultations_factories.facilitator(row))
    page = dashboard.get(consultation_url(row, "facilitate")).content.decode()
    assert "have not answered yet" not in page and "Remind" not in page
    consultations_factories.close(row)
    assert "Each contributor is notified" not in dashboard.get(consultation_url(row, "facilitate")).content.decode()
    consultations_factories.invited(row)
    assert "Each contributor is notified" in dashboard.get(consultation_url(row, "facilitate")).content.decode()


def test_an_expired_vote_is_shown_as_ended_before_the_worker_closes_it() -> None:
    row = consultations_factories.consultation(Method.VOTE)
    item = consultations_factories.item(row, ItemType.PROPOSAL)
    consultations_factories.open_round(row, [item], closes_at=clock.now() + timedelta(days=1))
    _participant, code = consultations_factories.participant(row)
    assert "Take part now" in read(consultation_url(row, "consultation"))
    with clock.freeze(clock.now() + timedelta(days=2)):
        page = read(f"/take-part/{code}/")
        assert "The vote has ended" in page and "preparing the next round" not in page and ">Begin<" not in page
        page = read(consultation_url(row, "consultation"))
        assert "Ended, result to come" in page and "Take part now" not in page


def test_the_introduction_is_displayed_before_the_only_question() -> None:
    row = consultations_factories.consultation()
    consultations_factories.open_round(row, introduction="Relisez d’abord le plan.")
    _participant, code = consultations_factories.participant(row)
    assert "Relisez d’abord le plan." in read(f"/take-part/{code}/")


def test_a_second_round_of_a_vote_promises_no_answer_of_the_group() -> None:
    row = consultations_factories.consultation(Method.VOTE, access=Access.PANEL)
    one = consultations_factories.invited(row)[0]
    item = consultations_factories.item(row, ItemType.PROPOSAL)
    until = clock.now().replace(hour=12, minute=0, second=0, microsecond=0) + timedelta(days=9)
    first = consultations_factories.open_round(row, [item], closes_at=until)
    answers.get_or_create_participant(code=one.code)
    consultations_factories.close_round(first)
    consultations_factories.open_round(row, [item])
    jobs.send_due(50)
    assert one.panellist.contact is not None
    invitation, again = (str(each.body) for each in mail.outbox if each.to == [one.panellist.contact.email])
    assert "13 h." in invitation  # where the platform lives, as people write it
    assert "on vous redemande votre réponse" in again and "ce que le groupe a dit" not in again


def objecting(access: Access = Access.PANEL) -> Consultation:
    return consent_factory.advance_to(ConsentStep.REACT, consent_factory.begun(access=access))


def test_one_person_is_heard_once_of_a_proposal_by_whichever_code() -> None:
    row = objecting()
    user = consultations_factories.facilitator(row)
    row = consent_actions.go_to_next_step(consultation=row, user=user)
    first, other = newest(row), panel_actions.issue_extra_code(panellist=row.panel.earliest("pk"), user=user).code
    opened_before = answers.get_or_create_participant(code=other)
    consent_actions.declare_no_objection(participant=answers.get_or_create_participant(code=first), code=first)
    with pytest.raises(NotAllowedError, match="using another link"):
        consent_actions.declare_no_objection(participant=opened_before, code=other)
    third = panel_actions.issue_extra_code(panellist=row.panel.earliest("pk"), user=user).code
    assert "Your answer is counted" in read(f"/take-part/{third}/consent/")
    participant = answers.get_or_create_participant(code=first)
    consent_actions.raise_objection(
        participant=participant, reason="Il y a trois marches.", code=first
    )  # they see a harm after all
    assert (quorum.count_responses(row).responded, consultations_queries.count_respondents(row)) == (1, 1)
    with clock.freeze(clock.now() + timedelta(days=1)):
        assert panel_actions.remind_nonrespondents(round=row.rounds.get(), user=user) == 2  # of three
    row = consent_actions.go_to_next_step(consultation=row, user=user, despite_silence=True)
    with pytest.raises(NotAllowedError, match="Nothing is asked"):
        panel_actions.remind_nonrespondents(round=row.rounds.get(), user=user)
    assert "The facilitator is amending the text" in read(f"/take-part/{third}/consent/")  # everybody reads on


def test_a_group_goes_on_despite_silence_only_where_that_is_ticked() -> None:
    row = consent_actions.go_to_next_step(
        consultation=(given := objecting()), user=consultations_factories.facilitator(given)
    )
    client = client_for(consultations_factories.facilitator(row))
    reached = []
    for ticked in ({}, {"despite_silence": "on"}):
        client.post(consultation_url(row, "consent_desk"), {"do": "next", **ticked})
        row.refresh_from_db()
        reached.append(row.step)
    assert reached == [ConsentStep.OBJECT, ConsentStep.DECIDE]
    consultations_factories.close(row)
    assert "silence is not consent" in read(consultation_url(row, "report"))


def test_where_people_are_silent_the_page_of_the_proposal_leads_to_their_reminder() -> None:
    row = objecting()
    client = client_for(consultations_factories.facilitator(row))
    for _step in ("object", "decide"):
        row = consent_actions.go_to_next_step(
            consultation=row, user=consultations_factories.facilitator(row), despite_silence=True
        )
        reminding = consultation_url(row, "panel")
        assert (
            f'<a href="{reminding}">Remind them</a>'
            in client.get(consultation_url(row, "consent_desk")).content.decode()
        )
        assert "Remind those who have not answered" in client.get(reminding).content.decode()


def test_an_old_email_of_a_consent_process_leads_to_its_outcome() -> None:
    row = objecting(Access.PUBLIC)
    _participant, code = consultations_factories.participant(row)
    consent_factory.decided_by(row, 1, 1)
    page = read(f"/take-part/{code}/consent/")
    assert (
        "It is closed" in page and f'href="{consultation_url(row, "consent")}"' in page and "Keep this link" not in page
    )


def test_options_that_are_tied_are_chosen_by_no_rule_of_the_comparison() -> None:
    row = consultations_factories.consultation(Method.BUDGET, rule={**DEFAULT_RULES[Method.BUDGET], "winners": 2})
    options = [consultations_factories.item(row, ItemType.OPTION, text) for text in ("Lampes", "Radios", "Bancs")]
    consultations_factories.open_round(row, options)
    for chosen in ((0, 1), (0, 2), (0, 1), (0, 2), (0,)):
        participant, code = consultations_factories.participant(row)
        answers.save_option_answers(participant=participant, values={options[at]: 1 for at in chosen})
        answers.submit_ballot(participant=participant, code=code)
    found = results.compute_budget(row)
    declared = found.rules.index(found.declared_rule)
    assert [line.text for line in presentation.list_wins_by_rule(found) if line.wins[declared]] == ["1. Lampes"]
