"""A Delphi's verdicts on every wall, phone and sheet of a workshop; and Liège's tables on the town's power cut."""

import io
import re

import pytest
from django.test import Client
from django.urls import reverse
from django.utils.html import strip_tags
from pypdf import PdfReader

from boucle.before.dominos.enums import Kind
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.together.consultations.rounds import actions as rounds
from boucle.together.workshops.cards.actions import cards, marks, wording
from boucle.together.workshops.lineage import actions, queries
from boucle.together.workshops.models import Step
from boucle.together.workshops.results import printouts, report
from boucle.together.workshops.results.result import Result
from boucle.together.workshops.steps.actions import editing
from boucle.together.workshops.steps.actions import workshop as steps_workshop
from boucle.together.workshops.steps.board import load_board
from tests.before.plans.interview_helpers import draft_plan
from tests.factories import consultations, delphi, plan_pages, workshops
from tests.html_forms import submit
from tests.together.workshops import clients

pytestmark = pytest.mark.django_db
FOR, AGAINST = (9,) * 7, (1,) * 7
REJECTED = r"Delphi, tour 2 : Rejet, 0 % d’accord"


def squeeze(text):
    return " ".join(text.replace("\u200b", "").split())


def read_pdf(content):
    return squeeze(" ".join(page.extract_text() for page in PdfReader(io.BytesIO(content)).pages))


def read_page(client, url):
    html = re.sub(r"(?s)<textarea.*?</textarea>|<span class=\"visually-hidden\">.*?</span>", "", client.get(url).text)
    return squeeze(strip_tags(html))


def import_proposals(survey, *, chain="free"):
    made, user = workshops.workshop(chain, place=survey.contribution.territory)
    step = workshops.step_under_way(made, user, 1)
    keys = [each.key for each in queries.list_themes(made, user)]
    return made, user, actions.import_themes(step=step, user=user, keys=keys)


def test_every_rated_proposal_is_offered_with_its_verdict_even_without_a_quote():
    survey, items = delphi.two_rounds((FOR, AGAINST), (FOR, AGAINST))
    made, user = workshops.workshop("free", place=survey.contribution.territory)
    client = plan_pages.client_for(user)
    url = reverse("workshops:themes", args=[made.contribution.reference, 1])
    assert f"{items[0].text} Delphi, tour 2 : Accord, 100 % d’accord" in read_page(client, url)
    submit(client, url, themes=[f"item-{items[1].pk}"])
    assert squeeze(made.steps.get().cards.get().delphi_verdict) == REJECTED


@pytest.mark.parametrize("kind", ["group", "choose", "consent", "plane", "powerful", "forces", "project"])
def test_a_proposal_is_never_shown_or_printed_without_its_verdict(kind):
    survey, (_agreed, rejected) = delphi.two_rounds((FOR, AGAINST), (FOR, AGAINST))
    made, user, imported = import_proposals(survey)
    editing.add_step(workshop=made, user=user, kind=kind)
    staff = plan_pages.client_for(user)
    phone = clients.join(made, "Ana")
    reference = made.contribution.reference
    pages = [(staff, f"/workshops/{reference}/lead/"), (staff, f"/w/{made.code}/screen/"), (phone, f"/w/{made.code}/")]
    texts = [read_page(*each) for each in pages]
    step = workshops.step_under_way(made, user, 2)
    if kind == "choose":
        marks.record_paper_votes(step=step, user=user, totals={imported[1].pk: 3})
        texts.append(read_pdf(printouts.render_ballots_pdf(workshops.result(made, 2), "http://localhost/")))
    texts += [read_page(*each) for each in pages]
    steps_workshop.end_workshop(workshop=made, user=user)
    texts += [read_page(staff, f"/workshops/{reference}/lead/report/")]
    texts += [read_pdf(staff.get(f"/workshops/{reference}/report.pdf").content)]
    sequels = [each for text in texts for each in re.findall(f"{re.escape(rejected.text)}(.{{0,50}})", text)]
    assert len(sequels) >= 6
    assert [each for each in sequels if "Delphi" not in each] == []


def test_a_later_round_updates_the_cards_and_a_rewording_is_not_given_the_verdict():
    survey = consultations.consultation(is_hidden=False)
    item = consultations.item(survey)
    first = consultations.open_round(survey, [item])
    people = [consultations.participant(survey) for _ in FOR]
    _made, _user, (card,) = import_proposals(survey)
    assert squeeze(card.delphi_verdict) == "Delphi : pas de verdict"
    delphi.answer(first, [item], people, [FOR])
    delphi.answer(consultations.open_round(survey, [item]), [item], people, [AGAINST])
    card.refresh_from_db()
    assert squeeze(card.delphi_verdict) == REJECTED
    wording.reword(card, "Le contraire")
    assert squeeze(card.full_text) == f"Le contraire [{REJECTED}, sur une formulation antérieure]"


def test_results_that_are_hidden_until_the_close_reach_the_room_only_then():
    survey, _items = delphi.two_rounds((FOR, AGAINST), (FOR, AGAINST), is_closed=False, is_hidden=True)
    made, _user, (_agreed, rejected) = import_proposals(survey)
    screen = read_page(Client(), f"/w/{made.code}/screen/")
    assert "résultat masqué" in screen and "Rejet" not in screen
    rounds.close_consultation(consultation=survey, by=lifecycle_rules.SYSTEM)
    rejected.refresh_from_db()
    assert squeeze(rejected.delphi_verdict) == REJECTED


def test_the_tables_judge_the_models_on_the_towns_power_cut_and_end_with_a_pilot():
    plan = draft_plan("FR")
    plan.sections.get(content="stakes").stakes.create(
        town=plan.territory, variety="care", name="Les Tilleuls", is_open=False
    )
    made, user = workshops.workshop("liege", place=plan.territory)
    assert "cas général" in workshops.result(made, 4).sheets[0].card.text
    test = reverse("dominos:power_cut_questions", args=[plan.slug])
    submit(plan_pages.client_for(user), test, water="unknown", radio="no")
    workshops.step_under_way(made, user, 8)

    board = load_board(made)
    for table in board.tables:
        *_method, judge, pilot = board.list_steps(table.pk)
        assert sum(step.minutes for step in board.list_steps(table.pk)) == table.breakout.minutes
        at_table = workshops.result(made, judge.number)
        case = dict(at_table.reference_sheets[0].texts)["Ce qui s’arrête"]
        assert str(Kind.CARE_HOME.label) in case
        assert "Tilleuls" not in case
        assert (judge.lanes, len(at_table.subjects)) == (["Efficacité", "Efficience", "Acceptabilité sociale"], 4)
        Step.objects.filter(pk__in=[judge.pk, pilot.pk]).update(began_at=clock.now())
        judge, pilot = (Step.objects.get(pk=each.pk) for each in (judge, pilot))
        cards.create_card(step=judge, text=f"Avis de {table.name}", place=cards.Place(2, at_table.subjects[3]))
        cards.create_card(step=pilot, text=f"Condition de {table.name}")

    summary = workshops.step_under_way(made, user, board.list_steps()[-1].number)
    assert len(workshops.result(made, summary.number).rows[2].cells[3].entries) == 3
    wall = read_page(Client(), f"/w/{made.code}/screen/")
    printed = str(report.build_document(Result(load_board(made)), ""))
    for table in board.tables:
        assert f"Condition de {table.name}" in wall and f"Condition de {table.name}" in printed


def test_a_case_that_the_facilitator_edited_is_kept():
    made, user = workshops.workshop("liege")
    made.steps.get(number=4).cards.update(sheet=["Tranche 6, un mardi.", ""])
    workshops.step_under_way(made, user, 1)
    assert made.steps.get(number=4).cards.get().sheet == ["Tranche 6, un mardi.", ""]
