"""Public pages: a territory's list, a consultation's page, the code entry form."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from playwright.sync_api import Page, expect

from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import Consultation, Item
from boucle.together.consultations.opinions import actions as opinions_actions
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.rounds import actions as rounds_actions
from boucle.together.consultations.setup import actions as setup_actions
from boucle.together.consultations.setup import rule_text
from boucle.together.consultations.setup.decision_rule import DEFAULT_RULES
from tests.factories import consultations as consultations_factories
from tests.factories import contributions
from tests.site import axe

pytestmark = pytest.mark.django_db
Look = Callable[[Page], None]


def client_for(language: str = "en") -> Client:
    return Client(headers={"accept-language": language})


def open_commune() -> Territory:
    place = contributions.commune()
    territories_actions.open_territory(territory=place)
    return place


def listed(language: str = "en") -> str:
    place = open_commune()
    page = client_for(language).get(reverse("consultations:list", args=[place.slug]))
    assert page.status_code == 200
    return page.content.decode()


def consultation_url(row: Consultation) -> str:
    return reverse("consultations:consultation", args=[row.contribution.reference])


def shown(row: Consultation) -> str:
    page = client_for().get(consultation_url(row))
    assert page.status_code == 200
    return page.content.decode()


def opened(method: Method = Method.DELPHI, **settings: Any) -> Consultation:
    row = consultations_factories.consultation(method, **settings)
    consultations_factories.open_round(row)
    return row


def test_a_territory_without_consultations_shows_an_empty_state_with_links() -> None:
    html = listed()
    assert "No consultation yet" in html
    assert reverse("site:code") in html


def test_running_consultations_come_before_past_ones_and_drafts_are_hidden() -> None:
    over, running, draft = opened(), opened(), consultations_factories.consultation()
    consultations_factories.close(over)
    html = listed()
    found = [html.find(text.apply_french_spacing(row.contribution.title)) for row in (running, over)]
    assert -1 < found[0] < found[1]
    assert text.apply_french_spacing(draft.contribution.title) not in html


def test_with_only_past_ones_the_list_shows_that_none_is_open() -> None:
    row = opened()
    consultations_factories.close(row)
    html = listed()
    assert "Nothing is asked at the moment" in html
    assert text.apply_french_spacing(row.contribution.title) in html


def test_list_query_count_does_not_grow_with_consultations() -> None:
    opened()
    listed()
    counts = []
    for more in (1, 4):
        for _ in range(more):
            opened()
        with CaptureQueriesContext(connection) as queries:
            listed()
        counts.append(len(queries))
    assert counts[0] == counts[1]


def test_a_draft_or_an_unknown_reference_has_no_page() -> None:
    assert client_for().get(consultation_url(consultations_factories.consultation())).status_code == 404
    assert client_for().get("/c/ZZZZZZZZ/").status_code == 404
    assert client_for().get("/t/nowhere/consultations/").status_code == 404


def test_the_page_shows_the_subject_the_rule_and_its_hash() -> None:
    row = opened()
    html = shown(row)
    for expected in (
        text.apply_french_spacing(row.contribution.title),
        row.rule_hash,
        "locked on",
        "from 1 to 9",
        "Nobody can find out who said what",
    ):
        assert expected in html


def test_somebody_enters_by_joining_or_with_a_code() -> None:
    join = reverse("consultations:join", args=["X"]).replace("X", "{}")
    row = opened()
    assert join.format(row.contribution.reference) in shown(row)
    invited = consultations_factories.consultation(access=Access.PANEL)
    consultations_factories.invited(invited)
    consultations_factories.open_round(invited)
    html = shown(invited)
    assert join.format(invited.contribution.reference) not in html
    assert reverse("site:code") in html


def test_between_two_rounds_nothing_is_to_be_done() -> None:
    row = opened()
    consultations_factories.close_round(row.rounds.get())
    html = shown(row)
    assert "The answers are being read." in html
    user, ahead = consultations_factories.facilitator(row), clock.now() + timedelta(days=2)
    rounds_actions.plan_round(consultation=row, user=user, items=row.items.all(), opens_at=ahead)
    assert "The next round opens" in shown(row)


def test_a_closed_one_leads_to_its_results() -> None:
    row = opened(Method.VOTE)
    consultations_factories.close(row)
    html = shown(row)
    assert "Responses have been closed since" in html
    assert reverse("consultations:results", args=[row.contribution.reference]) in html


def test_hidden_results_are_not_linked_while_it_runs_and_shown_ones_are() -> None:
    hidden, visible = opened(Method.OPINIONS, is_hidden=True), opened(Method.OPINIONS, is_hidden=False)
    results = [reverse("consultations:results", args=[row.contribution.reference]) for row in (hidden, visible)]
    assert results[0] not in shown(hidden)
    assert results[1] in shown(visible)


def test_participation_is_counted_against_the_panel_and_small_families_are_hidden() -> None:
    row = consultations_factories.consultation(access=Access.PUBLIC, population=4200)
    user = consultations_factories.facilitator(row)
    big, small = (setup_actions.add_group(consultation=row, user=user, name=name) for name in ("Soins", "Secours"))
    round_ = consultations_factories.open_round(row)
    for group, people in ((big, 12), (small, 2)):
        for _ in range(people):
            consultations_factories.answered(round_, 7, group=group)
    part = consultations_queries.get_public_turnout(row)
    assert (part.respondents, part.population) == (14, 4200)
    assert {family.group.name: family.answered for family in part.groups} == {"Soins": None, "Secours": None}
    for _ in range(3):
        consultations_factories.answered(round_, 7, group=small)
    families = consultations_queries.get_public_turnout(row).groups
    assert {family.group.name: family.answered for family in families} == {"Soins": 12, "Secours": 5}


@pytest.mark.parametrize(("is_anonymous", "stopped"), [(False, 1), (True, 0)])
def test_a_panel_counts_those_who_stopped_but_never_one_alone_where_anonymity_is_set(
    is_anonymous: bool, stopped: int
) -> None:
    row = consultations_factories.consultation(access=Access.PANEL, is_anonymous=is_anonymous)
    people = consultations_factories.invited(row, 3)
    round_ = consultations_factories.open_round(row)
    participant = answers.get_or_create_participant(code=people[0].code)
    answers.save_answer(participant=participant, item=round_.asked.get().item, value=4)
    answers.submit_ballot(participant=participant, code=people[0].code)
    panel_actions.opt_out(panellist=people[1].panellist)
    part = consultations_queries.get_public_turnout(row)
    assert (part.respondents, part.invited, part.stopped, part.share) == (1, 3, stopped, 1 / 3)
    assert [turn.sent for turn in part.rounds] == [1]


def test_an_opinion_map_counts_who_voted() -> None:
    row = consultations_factories.consultation(Method.OPINIONS)
    item = consultations_factories.item(row, ItemType.STATEMENT)
    consultations_factories.open_round(row, [item])
    row.refresh_from_db()
    participant, _code = consultations_factories.participant(row)
    consultations_factories.participant(row)
    assert consultations_queries.count_respondents(row) == 0
    opinions_actions.cast_vote(participant=participant, item=item, value=1)
    assert consultations_queries.count_respondents(row) == 1


def test_a_question_shows_those_that_it_comes_from() -> None:
    row = consultations_factories.consultation(Method.BUDGET)
    collected = [
        consultations_factories.item(row, ItemType.OPTION, text)
        for text in ("Qui ouvre la pompe ?", "Qui garde de l’eau ?")
    ]
    consultations_factories.open_round(row, collected)
    assert "Origin of the questions" not in shown(row)
    burning = consultations_factories.item(row, ItemType.OPTION, "Qui pense à l’eau ?", parents=collected)
    consultations_factories.item(row, ItemType.OPTION, "À quelles conditions garde-t-on de l’eau ?", parents=[burning])
    [lineage] = consultations_queries.list_lineages(row)
    assert (lineage.tip.text, lineage.generations) == (
        "À quelles conditions garde-t-on de l’eau ?",
        [collected, [burning]],
    )
    html = shown(row)
    assert html.index("À quelles conditions") < html.index("Qui pense à l’eau") < html.index("Qui ouvre la pompe")


def test_an_exercise_has_a_ribbon() -> None:
    place = contributions.commune()
    row = opened(territory=place)
    drill = contributions.situation(place, nature=Nature.EXERCISE)
    assert "ribbon" not in shown(row)
    trial = consultations_factories.consultation(territory=place, situation=drill)
    consultations_factories.open_round(trial)
    html = shown(trial)
    assert "ribbon" in html
    assert "[Exercise]" in html


@pytest.mark.parametrize("method", list(Method))
def test_each_usual_rule_is_described_in_sentences(method: Method) -> None:
    row = consultations_factories.consultation(method, quorum=20)
    sentences = rule_text.describe_rule(row)
    assert row.rule == DEFAULT_RULES[method]
    assert sentences[-1] == "Il faut au moins 20\xa0personnes ; sinon, rien n’est décidé." or "20" in sentences[-1]
    assert len(sentences) >= 2


@pytest.mark.parametrize(
    ("method", "rule", "expected"),
    [
        (Method.DELPHI, {"scale": [1, 5], "ipras": True, "consensus": {"share_at_least": 0.75}}, "75"),
        (Method.DELPHI, {"scale": [1, 9], "seventy_fifteen": {}, "consensus": {"sd_at_most": 1.5}}, "70"),
        (Method.DELPHI, {"coefficient_of_variation": {"at_most": 0.5}, "stability": {"kappa_at_least": 0.6}}, "0,6"),
        (Method.BUDGET, {"ballot": "knapsack", "allocation": "greedy", "budget": 60000}, "60"),
        (Method.BUDGET, {"ballot": "approval", "allocation": "equal-shares", "budget": 60000}, "parts égales"),
        (Method.BUDGET, {"ballot": "ranking", "allocation": "greedy-no-skip", "budget": 9}, "ferme la liste"),
        (Method.BUDGET, {"ballot": "cumulative", "points": 12, "allocation": "most-votes", "winners": 3}, "12"),
        (Method.VOTE, {"majority": "two-thirds", "quorum_share": 40}, "deux tiers"),
        (Method.VOTE, {"majority": "absolute"}, "plus de la moitié"),
    ],
)
def test_other_rules_are_described_too(method: Method, rule: dict[str, object], expected: str) -> None:
    row = Consultation(method=method, rule=rule)
    assert expected in " ".join(rule_text.describe_rule(row))


def test_an_invalid_code_is_rejected_and_the_input_preserved() -> None:
    page = client_for().post(reverse("site:code"), {"code": "abc"})
    html = page.content.decode()
    assert page.status_code == 422
    assert 'value="abc"' in html
    assert "This code opens nothing" in html


def test_the_page_is_for_everybody_and_names_nobody_who_holds_it() -> None:
    row = opened()
    html = shown(row)
    assert consultations_factories.facilitator(row).email not in html
    rounds_actions.close_consultation(
        consultation=row, by=lifecycle_rules.Principal(user=consultations_factories.facilitator(row))
    )
    assert consultations_factories.facilitator(row).email not in shown(row)


def read_all(page: Page, look: Look) -> None:
    row = opened()
    place = open_commune()
    page.goto(reverse("consultations:list", args=[place.slug]))
    look(page)
    page.get_by_role("link", name=row.contribution.title).click()
    expect(page.get_by_role("heading", name="Règle de décision")).to_be_visible()
    expect(page.get_by_role("button", name="Participer maintenant")).to_be_visible()
    look(page)
    page.get_by_role("link", name="J’ai déjà un code").click()
    page.get_by_label("Mon code", exact=True).fill("abc")
    page.locator("main").get_by_role("button", name="Participer").click()
    expect(page.get_by_role("alert")).to_be_visible()
    look(page)


def test_everybody_reads_without_scripts(page_without_scripts: Page, transactional_db: None) -> None:
    read_all(page_without_scripts, axe.assert_accessible)


def test_no_page_lets_a_question_mark_begin_a_line_alone(client: Client) -> None:
    """Titles and statements as they are typed, with a plain space; stored as they are."""
    row = consultations_factories.consultation(Method.OPINIONS, is_hidden=False)
    item = consultations_factories.item(row, ItemType.STATEMENT, "Faut-il ouvrir une « salle fraîche » ?")
    consultations_factories.open_round(row, [item])
    _participant, code = consultations_factories.participant(row)
    shown = "Faut-il ouvrir une «\u00a0salle fraîche\u00a0»\u202f?"
    reference = row.contribution.reference
    for path in (f"/c/{reference}/", f"/c/{reference}/results/", f"/take-part/{code}/", f"/take-part/{code}/vote/"):
        page = client.get(path).content.decode()
        assert row.contribution.title.replace(" ?", "\u202f?") in page
        assert row.contribution.title not in page
    assert shown in page and item.text not in page
    assert Item.objects.get().text == item.text
