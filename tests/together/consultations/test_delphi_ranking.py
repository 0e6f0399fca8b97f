"""A Delphi's results are grouped by verdict, clearest first, with what moved and without what is not known."""

import pytest
from django.conf import settings
from django.test import Client
from django.urls import reverse

from boucle.together.consultations.delphi import queries, ranking, report, verdicts
from boucle.together.consultations.models import Consultation
from tests.factories import consultations, delphi
from tests.factories.delphi import AWAY
from tests.roles import read_main

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("in_english")]
RULE = {
    "scale": [1, 9],
    "agreement": {"median_at_least": 7},
    "disagreement": {"median_at_most": 3},
    "consensus": {"iqr_at_most": 2},
    "minimum_answers": 5,
    "drop": [],
}
SPLIT, POLARISED = (2, 3, 3, 5, 7, 7, 8), (1, 1, 1, 5, 9, 9, 9)
FIRST = ((3,) * 7, SPLIT, SPLIT, (9,) * 7, POLARISED, (2,) * 7)
SECOND = ((3,) * 7, (7,) * 7, SPLIT, (9,) * 7, POLARISED, (1,) * 7)


@pytest.fixture
def client() -> Client:
    in_english = Client()
    in_english.cookies[settings.LANGUAGE_COOKIE_NAME] = "en"
    return in_english


def url(row: Consultation) -> str:
    return reverse("consultations:results", args=[row.contribution.reference])


def test_the_page_and_the_report_group_and_order_the_proposals(client: Client) -> None:
    row, items = delphi.two_rounds(FIRST, SECOND, rule=RULE)
    expected = {"Agreements": (3, 1), "Disagreements": (4, 2), "Rejections": (5, 0)}

    results = read_main(client.get(url(row))).get("region", "Verdicts by proposal")
    tables = {section.title: section.table for section in report.build_delphi_report(row).sections}

    assert results.names("heading") == list(expected) == [title for title in tables if title in expected]
    for title, places in expected.items():
        assert results.get("region", title).names("link") == [items[at].text for at in places]
        printed = [cells[0] for cells in tables[title].rows]
        assert printed == [f"{items[at].text} (no. {items[at].number})" for at in places]


def test_a_proposal_says_what_moved_since_the_previous_round() -> None:
    row, _items = delphi.two_rounds(FIRST, SECOND, rule=RULE)
    answers = queries.load_answers(row)

    moved = [ranking.describe_movement(judged, answers.rule) for judged in verdicts.compute_item_verdicts(answers)]

    assert moved[0] == ["Median unchanged since round 1", "Opinions have settled"]
    assert moved[1] == ["No consensus in round 1", "Median up from 5 to 7", "Opinions still changing"]
    assert moved[5][0] == "Median down from 2 to 1"


def test_a_round_with_too_few_opinions_is_not_compared() -> None:
    row, _items = delphi.two_rounds([(1, 1, AWAY, AWAY, AWAY, AWAY, AWAY)], [(8,) * 7], rule=RULE)
    answers = queries.load_answers(row)

    assert ranking.describe_movement(verdicts.compute_item_verdicts(answers)[0], answers.rule) == []


def test_after_one_round_nothing_is_said_of_stability(client: Client) -> None:
    row = consultations.consultation(rule=RULE)
    items = [consultations.item(row)]
    opened = consultations.open_round(row, items)
    delphi.answer(opened, items, [consultations.participant(row) for _ in range(7)], [(8,) * 7])
    consultations.close(row)
    row.refresh_from_db()

    page = read_main(client.get(url(row))).text
    printed = str(report.build_delphi_report(row).sections)

    for text in (page, printed):
        assert "Agreements" in text
        assert not any(word in text for word in ("not known", "Not known", "Stability", "Between rounds"))
