"""Pages of a consent process: for whoever holds a code, for the facilitator, for everybody; then in a real browser."""

import re
from collections.abc import Callable

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from playwright.sync_api import Page, expect

from boucle.foundation.accounts.models import User
from boucle.together.consultations.consent import actions as consent_actions
from boucle.together.consultations.enums import ConsentStep, Method, ObjectionOutcome
from boucle.together.consultations.models import Consultation, Objection, Remark
from tests import scenes
from tests.factories import accounts
from tests.factories import consultations as consultations_factories
from tests.site import axe
from tests.together.consultations import consent_factory

pytestmark = pytest.mark.django_db


def client_for(user: User | None = None) -> Client:
    client = Client(headers={"accept-language": "en"})
    if user is not None:
        client.force_login(user)
    return client


def participant_url(code: str) -> str:
    return reverse("consultations:consent_part", args=[code])


def dashboard_url(row: Consultation) -> str:
    return reverse("consultations:consent_desk", args=[row.contribution.reference])


def history_url(row: Consultation) -> str:
    return reverse("consultations:consent", args=[row.contribution.reference])


def post_step(client: Client, code: str, step: str, **data: object) -> int:
    return client.post(participant_url(code), {"step": step, **data}).status_code


@scenes.scene
def row() -> Consultation:
    return consent_factory.begun()


def test_the_holder_of_a_code_is_asked_one_thing_at_each_step(row: Consultation) -> None:
    _participant, code = consultations_factories.participant(row)
    client = client_for()
    asked = {}
    while True:
        html = client.get(participant_url(code)).content.decode()
        asked[row.step] = re.findall(r'<h2 id="faire">([^<]+)</h2>', html)
        if row.step == ConsentStep.DECIDE:
            break
        row = consent_actions.go_to_next_step(consultation=row, user=consultations_factories.facilitator(row))
    assert asked == {
        "clarify": ["Is something unclear?"],
        "react": ["How do you feel about it?"],
        "object": ["Would it do harm?"],
        "decide": ["And now?"],
    }


def test_a_submission_is_stored_and_confirmed(row: Consultation) -> None:
    _participant, code = consultations_factories.participant(row)
    client = client_for()
    page = client.post(participant_url(code), {"step": "clarify", "text": "Qui ouvre la salle ?"}, follow=True)
    assert "Saved. You can add more." in page.content.decode()
    consent_actions.answer_question(
        remark=Remark.objects.get(), user=consultations_factories.facilitator(row), text="La mairie."
    )
    row = consent_factory.advance_to(ConsentStep.REACT, row)
    assert post_step(client, code, "react", text="Cela me rassure.") == 302
    row = consent_factory.advance_to(ConsentStep.OBJECT, row)
    assert post_step(client, code, "object", reason="Personne ne surveille.", amendment="Un agent.") == 302
    row = consent_actions.go_to_next_step(consultation=row, user=consultations_factories.facilitator(row))
    objection = Objection.objects.get()
    assert post_step(client, code, "integrate", objection=objection.pk, resolution="On m’a répondu.") == 302
    row = consent_factory.advance_to(ConsentStep.DECIDE, row)
    assert post_step(client, code, "decide", value="1") == 302
    html = client.get(participant_url(code)).content.decode()
    assert row.rounds.get().sheets.get().receipt in html
    assert 'value="1" id="id_value_0" checked' in html or re.search(r'value="1"[^>]*checked', html)


def test_a_stale_page_preserves_the_input_and_shows_why() -> None:
    row = consent_factory.advance_to(ConsentStep.REACT)
    _participant, code = consultations_factories.participant(row)
    page = client_for().post(participant_url(code), {"step": "clarify", "text": "Qui ouvre la salle ?"})
    assert page.status_code == 409
    assert "The group has since moved to another step" in page.content.decode()
    assert "Qui ouvre la salle ?" in page.content.decode()
    assert not Remark.objects.exists()


def test_an_empty_form_is_refused_with_its_field_named() -> None:
    row = consent_factory.advance_to(ConsentStep.OBJECT)
    _participant, code = consultations_factories.participant(row)
    page = client_for().post(participant_url(code), {"step": "object", "reason": "", "amendment": "Un agent."})
    assert page.status_code == 422
    assert "without a reason, nobody can lift it" in page.content.decode()
    assert "Un agent." in page.content.decode()


def test_nobody_lifts_the_objection_of_somebody_else_by_page() -> None:
    row, objection, _owner = consent_factory.advance_to_integration()
    _participant, code = consultations_factories.participant(row)
    assert post_step(client_for(), code, "integrate", objection=objection.pk, resolution="C’est bon.") == 422
    objection.refresh_from_db()
    assert objection.outcome == ObjectionOutcome.RAISED


def test_a_code_that_opens_nothing_and_another_method_lead_elsewhere() -> None:
    assert client_for().get(participant_url("0000-0000-0000")).status_code == 404
    _participant, code = consultations_factories.participant(consultations_factories.consultation(Method.OPINIONS))
    assert client_for().get(participant_url(code)).url == reverse("consultations:take_part", args=[code])  # type: ignore[attr-defined]  # a redirection


def test_the_page_of_a_code_is_never_cached_and_leaks_no_referrer() -> None:
    _participant, code = consultations_factories.participant(consent_factory.begun())
    page = client_for().get(participant_url(code))
    assert (page["Referrer-Policy"], page["X-Robots-Tag"]) == ("same-origin", "noindex")
    assert "no-store" in page["Cache-Control"]


def test_the_facilitator_completes_every_step_by_page() -> None:
    row = consultations_factories.consultation(Method.CONSENT)
    client = client_for(consultations_factories.facilitator(row))
    acts = (
        client.post(dashboard_url(row), {"do": "write", "text": consent_factory.TEXT}),
        client.post(dashboard_url(row), {"do": "begin"}),
    )
    assert [page.status_code for page in acts] == [302, 302]
    row.refresh_from_db()
    participant, _code = consultations_factories.participant(row)
    question = consent_actions.ask_question(participant=participant, text="Qui ouvre ?")
    assert client.post(dashboard_url(row), {"do": "next"}).status_code == 422
    client.post(dashboard_url(row), {"do": "answer", "key": question.pk, "text": "La mairie."})
    for _time in range(2):
        client.post(dashboard_url(row), {"do": "next"})
    row.refresh_from_db()
    first, second = consent_factory.objected(row)[0], consent_factory.objected(row, "Le chauffage est en panne.")[0]
    client.post(dashboard_url(row), {"do": "next"})
    data = {
        "do": "amend",
        "text": consent_factory.MENDED,
        "note": "Un agent",
        f"objection-{first.pk}": "Un agent est là.",
    }
    client.post(dashboard_url(row), data)
    client.post(
        dashboard_url(row), {"do": "settle", "key": second.pk, "fate": "lifted", "resolution": "Il est réparé."}
    )
    client.post(dashboard_url(row), {"do": "next"})
    page = client.post(dashboard_url(row), {"do": "close"}, follow=True)
    row.refresh_from_db()
    outcomes = list(Objection.objects.order_by("pk").values_list("outcome", flat=True))
    assert (row.stage, outcomes, page.status_code) == (
        "closed",
        [ObjectionOutcome.INTEGRATED, ObjectionOutcome.LIFTED],
        200,
    )


@pytest.mark.parametrize(
    ("form_data", "expected"),
    [
        ({"do": "dance"}, "Unknown command: use one of the buttons"),
        ({"do": "answer", "key": "x", "text": "Oui."}, "not relate to this proposal"),
        ({"do": "settle", "key": "99", "fate": "lifted", "resolution": "Oui."}, "not relate to this proposal"),
        ({"do": "settle", "key": "99", "fate": "integrated", "resolution": "Oui."}, "integrated is not one of"),
        ({"do": "amend", "text": "", "note": "x"}, "Enter the proposal."),
        ({"do": "close"}, "now at this step"),
        ({"do": "again"}, "now at this step"),
    ],
)
def test_an_invalid_facilitator_action_gets_a_message(
    row: Consultation, form_data: dict[str, str], expected: str
) -> None:
    page = client_for(consultations_factories.facilitator(row)).post(dashboard_url(row), form_data)
    assert page.status_code == 422
    assert expected in page.content.decode()


def test_a_stranger_does_not_see_the_facilitator_s_page(row: Consultation) -> None:
    assert client_for(accounts.stranger()).get(dashboard_url(row)).status_code == 403
    assert "/account/login/" in client_for().get(dashboard_url(row)).headers["Location"]
    vote = consultations_factories.consultation(Method.VOTE)
    assert client_for(consultations_factories.facilitator(vote)).get(dashboard_url(vote)).status_code == 302


def test_before_the_close_everybody_reads_the_text_but_not_the_contributions() -> None:
    row, objection, _participant = consent_factory.advance_to_integration()
    html = client_for().get(history_url(row)).content.decode()
    assert "ouvre la salle des fêtes" in html
    assert objection.reason not in html


def test_after_the_close_everybody_reads_the_full_history_and_three_verdicts() -> None:
    row, objection, participant = consent_factory.advance_to_integration()
    consent_actions.lift_objection(objection=objection, participant=participant, resolution="On m’a montré la liste.")
    row = consent_factory.decided_by(row, 1, 1, 1, 1, 0)
    html = client_for().get(history_url(row)).content.decode()
    for expected in (
        objection.reason,
        "On m’a montré la liste.",
        "Nobody says no: the proposal passes",
        "not everybody says yes",
    ):
        assert expected in html
    assert html.count("Proposal adopted") == 2
    assert str(participant.pk) not in html


def test_counts_are_hidden_when_answers_are_few() -> None:
    row = consent_factory.decided_by(consent_factory.begun(), 1, 1, 0)
    html = client_for().get(history_url(row)).content.decode()
    assert "Fewer than 5 people answered" in html
    assert '<svg class="chart' not in html


def test_a_draft_and_another_method_have_no_history_page() -> None:
    assert client_for().get(history_url(consultations_factories.consultation(Method.CONSENT))).status_code == 404
    vote = consultations_factories.consultation(Method.VOTE)
    consultations_factories.open_round(vote)
    assert client_for().get(history_url(vote)).status_code == 404


def test_history_query_count_does_not_grow_with_participants() -> None:
    row = consent_factory.begun(is_hidden=False)
    client_for().get(history_url(row))  # what a process reads once
    counts = []
    for count in (2, 10):
        for number in range(count):
            participant, _code = consultations_factories.participant(row)
            consent_actions.ask_question(participant=participant, text=f"Et la question {count}-{number} ?")
        with CaptureQueriesContext(
            connection,
        ) as queries:
            assert client_for().get(history_url(row)).status_code == 200
        counts.append(len(queries))
    assert counts[0] == counts[1]


def walk(page: Page, row: Consultation, code: str, look: Callable[[Page], None]) -> None:
    page.goto(participant_url(code))
    page.get_by_label("Votre question").fill("Qui ouvre la salle ?")
    page.get_by_role("button", name="Poser la question").click()
    expect(page.get_by_role("status")).to_contain_text("C’est enregistré")
    user = consultations_factories.facilitator(row)
    consent_actions.answer_question(remark=Remark.objects.get(), user=user, text="Un agent, dès 17 h.")
    consent_factory.advance_to(ConsentStep.OBJECT, row)
    page.reload()
    page.get_by_label("Quel tort ferait la proposition").fill("Personne ne surveille les appareils.")
    look(page)
    page.get_by_role("button", name="Objecter").click()
    expect(page.get_by_text("Soulevée")).to_be_visible()
    row.refresh_from_db()
    consent_actions.go_to_next_step(consultation=row, user=user)
    sentence = {Objection.objects.get().pk: "Un agent de soin est là."}
    consent_actions.amend_proposal(
        consultation=row, user=user, text=consent_factory.MENDED, note="Un agent de soin", integrates=sentence
    )
    row.refresh_from_db()
    consent_actions.go_to_next_step(consultation=row, user=user)
    page.goto(participant_url(code))
    expect(page.locator("ins")).to_have_text(", avec un agent de soin")
    page.get_by_label("Je dis oui").check()
    page.get_by_role("button", name="Envoyer ma réponse").click()
    expect(page.get_by_role("status")).to_contain_text("Votre réponse compte")
    look(page)


def test_somebody_completes_a_consent_process_without_scripts_and_reads_the_end(
    page_without_scripts: Page, transactional_db: None
) -> None:
    row = consent_factory.begun()
    walk(page_without_scripts, row, consultations_factories.participant(row)[1], axe.assert_accessible)


def test_everybody_reads_the_end_in_a_browser(page: Page, transactional_db: None) -> None:
    row, objection, participant = consent_factory.advance_to_integration()
    consent_actions.lift_objection(objection=objection, participant=participant, resolution="On m’a montré la liste.")
    row = consent_factory.decided_by(row, 1, 1, 1, 1, 0)
    page.goto(history_url(row))
    expect(page.get_by_role("heading", name="Personne ne dit non")).to_be_visible()
    axe.assert_accessible(page)
    page.goto(reverse("consultations:consultation", args=[row.contribution.reference]))
    expect(page.get_by_role("link", name="Historique de la proposition")).to_be_visible()
    axe.assert_accessible(page)
