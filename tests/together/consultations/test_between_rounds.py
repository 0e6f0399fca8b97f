"""What whoever facilitates reads and does between two rounds; when the rule stops them; what an empty round leaves."""

import pytest

from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.budget import presentation, results
from boucle.together.consultations.coding.actions import codebook as codebook_actions
from boucle.together.consultations.consent import actions as consent_actions
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import Coder, Consultation
from boucle.together.consultations.rounds import actions as rounds_actions
from boucle.together.consultations.rounds import next_step
from boucle.together.consultations.setup import actions as setup_actions
from boucle.together.consultations.setup.decision_rule import DEFAULT_RULES
from boucle.together.consultations.vote import charts
from boucle.together.consultations.vote import results as vote_results
from tests.factories import accounts
from tests.factories import consultations as consultations_factories
from tests.roles import read_main
from tests.together.consultations.facilitate_helpers import client_for, consultation_url
from tests.together.consultations.tabs import read_every_tab

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("in_english")]


def marked(row: Consultation, *values: int, **fields: object) -> Consultation:
    """One round on a scale, answered and closed."""
    round_ = consultations_factories.open_round(row, **fields)  # type: ignore[arg-type]  # those of the factory
    for value in values:
        consultations_factories.answered(round_, value, reason="")
    consultations_factories.close_round(round_)
    row.refresh_from_db()
    return row


def test_the_facilitator_alone_reads_results_between_rounds() -> None:
    row = marked(consultations_factories.consultation(), 7, 8, 8, 9, 7)
    client = client_for(consultations_factories.facilitator(row))
    page = client.get(consultation_url(row, "results"))
    assert read_main(page).get("region", "Verdicts by proposal").all("listitem")
    assert "Facilitators only until the close" in page.content.decode()
    assert "no-store" in page["Cache-Control"]
    assert client.get(consultation_url(row, "answers_csv")).status_code == 200
    assert "Read the results so far" in client.get(consultation_url(row, "rounds")).content.decode()
    for somebody in (client_for(), client_for(accounts.stranger())):
        assert "not public yet" in somebody.get(consultation_url(row, "results")).content.decode()
        assert somebody.get(consultation_url(row, "answers_csv")).status_code == 403


@pytest.mark.parametrize("method", [Method.VOTE, Method.BUDGET])
def test_results_between_rounds_are_not_labelled_as_still_changing(method: Method) -> None:
    row = consultations_factories.consultation(method)
    consultations_factories.close_round(
        consultations_factories.open_round(row, [consultations_factories.item(row, ItemType.OPTION)])
    )
    page = client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "results")).content.decode()
    assert "Facilitators only until the close" in page and "voting is still open" not in page
    assert "Facilitators see those of a finished round" in read_every_tab(
        consultation_url(row, "results"), client_for()
    )


def test_a_vote_that_is_running_shows_its_facilitator_nothing() -> None:
    row = consultations_factories.consultation(Method.VOTE)
    consultations_factories.open_round(row, [consultations_factories.item(row, ItemType.PROPOSAL)])
    assert (
        "not public yet"
        in client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "results")).content.decode()
    )


def test_reasons_are_read_by_those_whom_the_form_names_once_the_round_is_closed() -> None:
    row = consultations_factories.consultation(Method.VOTE)
    round_ = consultations_factories.open_round(row, [consultations_factories.item(row, ItemType.PROPOSAL)])
    participant, code = consultations_factories.participant(row)
    answers.save_answer(
        participant=participant, item=round_.asked.get().item, value=-1, reason="La rue est trop étroite."
    )
    answers.submit_ballot(participant=participant, code=code)
    client = client_for(consultations_factories.facilitator(row))
    assert "trop étroite" not in client.get(consultation_url(row, "reasons")).content.decode()
    consultations_factories.close_round(round_)
    page = client.get(consultation_url(row, "reasons")).content.decode()
    assert "La rue est trop étroite." in page and "Not to be quoted" in page
    assert client_for(accounts.stranger()).get(consultation_url(row, "reasons")).status_code == 403


def test_a_second_coder_reads_the_answers_and_holds_nothing_else() -> None:
    row = consultations_factories.consultation()
    client = client_for(consultations_factories.facilitator(row))
    client.post(consultation_url(row, "coding"), {"do": "coder", "email": "Relecture@exemple.fr"})
    coder = Coder.objects.get()
    assert (coder.user.email, coder.user.scopes.count()) == ("relecture@exemple.fr", 0)
    assert OutgoingEmail.objects.get(user=coder.user).context["path"] == consultation_url(row, "coding")
    theirs = client_for(coder.user)
    assert [theirs.get(consultation_url(row, route)).status_code for route in ("coding", "reasons", "panel")] == [
        200,
        200,
        403,
    ]
    code = codebook_actions.add_code(consultation=row, user=coder.user, label="lampes")
    codebook_actions.save_codings(consultation=row, user=coder.user, ticks={})
    codebook_actions.update_code(code=code, user=coder.user, label="lampes de poche")
    with pytest.raises(ForbiddenError):
        setup_actions.add_coder(consultation=row, user=coder.user, email="autre@exemple.fr")
    client.post(consultation_url(row, "coding"), {"do": "no-coder", "key": coder.pk})
    assert theirs.get(consultation_url(row, "coding")).status_code == 403


def test_the_rule_stops_after_its_rounds() -> None:
    rule = {**DEFAULT_RULES[Method.DELPHI], "stop": {"rounds_at_most": 1}}
    row = marked(consultations_factories.consultation(rule=rule), 1, 9, 1, 9, 5)
    with pytest.raises(NotAllowedError, match="The rule stops after 1 round"):
        rounds_actions.plan_round(
            consultation=row, user=consultations_factories.facilitator(row), items=row.items.all()
        )
    assert next_step.get_next_step(row, list(row.rounds.all())).route == "close"
    consultations_factories.close(row)
    assert "There is 1 round at most." in read_every_tab(consultation_url(row, "results"), client_for())


def test_the_rule_stops_once_every_result_is_steady() -> None:
    rule = {**DEFAULT_RULES[Method.DELPHI], "stop": {"when_stable": True}}
    row = consultations_factories.consultation(rule=rule)
    people = [consultations_factories.participant(row) for _ in range(6)]
    item = consultations_factories.item(row)
    for _round in range(2):
        round_ = consultations_factories.open_round(row, [item])
        for value, (participant, code) in zip((1, 9, 2, 8, 1, 9), people, strict=True):
            answers.save_answer(participant=participant, item=item, value=value)
            answers.submit_ballot(participant=participant, code=code)
        consultations_factories.close_round(round_)
    with pytest.raises(NotAllowedError, match="all results are stable"):
        rounds_actions.plan_round(consultation=row, user=consultations_factories.facilitator(row), items=[item])


@pytest.mark.parametrize(("method", "kind"), [(Method.DELPHI, ItemType.SCALE), (Method.VOTE, ItemType.PROPOSAL)])
def test_an_empty_last_round_hides_nothing_of_the_one_before(method: Method, kind: ItemType) -> None:
    row = consultations_factories.consultation(method)
    item = consultations_factories.item(row, kind)
    round_ = consultations_factories.open_round(row, [item])
    for _person in range(5):
        consultations_factories.answered(round_, 1)
    consultations_factories.close_round(round_)
    item.refresh_from_db()
    settled = item.verdict
    consultations_factories.open_round(row, [item])
    consultations_factories.close(row)
    item.refresh_from_db()
    assert item.verdict == settled
    page = read_every_tab(consultation_url(row, "results"), client_for())
    assert "5 people voted" in page if method == Method.VOTE else item.text in page
    assert "Nobody voted" not in page
    if method == Method.DELPHI:
        assert "rejected" in settled
        page = client_for().get(consultation_url(row, "results") + f"{item.number}/").content.decode()
        assert "Answers in round 1" in page and "Fewer than 5 people" not in page


def test_options_that_are_tied_choose_nothing() -> None:
    row = consultations_factories.consultation(Method.VOTE)
    options = [consultations_factories.item(row, ItemType.OPTION, text) for text in ("Lundi", "Mardi", "Jeudi")]
    consultations_factories.open_round(row, options)
    for chosen in (0, 0, 1, 1, 2):
        participant, code = consultations_factories.participant(row)
        answers.save_option_answers(participant=participant, values={options[chosen]: 1})
        answers.submit_ballot(participant=participant, code=code)
    consultations_factories.close(row)
    [found] = vote_results.compute_results(row, vote_results.list_cast_votes(row))
    summary = charts.summarize_vote(row, found)
    assert summary.verdict == "Tied: nothing is chosen"
    assert "“Lundi” and “Mardi” are tied, with 2 each" in summary.why


def test_lines_tied_for_the_last_place_are_reported_as_tied() -> None:
    rule = {**DEFAULT_RULES[Method.BUDGET], "winners": 2}
    row = consultations_factories.consultation(Method.BUDGET, rule=rule)
    options = [consultations_factories.item(row, ItemType.OPTION, text) for text in ("Lampes", "Radios", "Bancs")]
    consultations_factories.open_round(row, options)
    for chosen in ((0, 1), (0, 2), (0, 1), (0, 2), (0,)):
        participant, code = consultations_factories.participant(row)
        answers.save_option_answers(participant=participant, values={options[at]: 1 for at in chosen})
        answers.submit_ballot(participant=participant, code=code)
    consultations_factories.close(row)
    found = results.compute_budget(row)
    assert [line.item.text for line in found.winners] == ["Lampes"]
    assert [line.item.text for line in found.tied] == ["Radios", "Bancs"]
    assert "“Radios” and “Bancs” are tied, and there is room for 1 of them" in presentation.format_summary(found)
    assert read_every_tab(consultation_url(row, "results"), client_for()).count("the decision will settle it.") == 2


def test_a_consent_of_a_few_among_many_is_none() -> None:
    row = consultations_factories.consultation(Method.CONSENT, access=Access.PANEL, minimum_cell=3)
    user = consultations_factories.facilitator(row)
    consent_actions.save_proposal(consultation=row, user=user, text="La salle ouvre chaque soir.")
    people = consultations_factories.invited(row, 8)
    consent_actions.start_consent(consultation=row, user=user)
    for _step in range(3):
        row = consent_actions.go_to_next_step(consultation=row, user=user, despite_silence=True)
    for one in people[:3]:
        consent_actions.cast_final_vote(
            participant=answers.get_or_create_participant(code=one.code), code=one.code, value=1
        )
    consultations_factories.close(row)
    page = client_for().get(consultation_url(row, "consent")).content.decode()
    assert "Too few people answered: the proposal does not pass" in page and "too few people answered" in page
