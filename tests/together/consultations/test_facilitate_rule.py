"""The rule in plain fields makes the JSON that is locked; the sentence beside it says the same."""

from typing import Any

import orjson
import pytest

from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.setup.decision_rule import DEFAULT_RULES
from tests import scenes
from tests.factories import consultations as consultations_factories
from tests.html_forms import submit
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

pytestmark = pytest.mark.django_db

DELPHI = {
    "low": "1",
    "high": "5",
    "agreement": "4",
    "disagreement": "2",
    "iqr": "1.5",
    "quantile": "inverted_cdf",
    "minimum_answers": "8",
    "stability": "20",
    "rounds": "2",
    "when_stable": "on",
}


@scenes.scene
def row() -> Consultation:
    return consultations_factories.consultation()


def write(row: Consultation, **form_data: Any) -> Any:
    return client_for(consultations_factories.facilitator(row)).post(consultation_url(row, "rule"), form_data)


def save(row: Consultation, **typed: Any) -> Any:
    url = consultation_url(row, "rule")
    return submit(client_for(consultations_factories.facilitator(row)), url, url, **typed)


def test_plain_fields_make_the_rule_of_a_delphi(row: Consultation) -> None:
    assert write(row, **DELPHI).status_code == 302
    assert Consultation.objects.get().rule == {
        "scale": [1, 5],
        "quantile": "inverted_cdf",
        "agreement": {"median_at_least": 4},
        "disagreement": {"median_at_most": 2},
        "consensus": {"iqr_at_most": 1.5},
        "stability": {"histogram_below": 0.2},
        "minimum_answers": 8,
        "stop": {"rounds_at_most": 2, "when_stable": True},
    }


@pytest.mark.parametrize("method", list(Method))
def test_a_rule_saved_without_edits_is_unchanged(method: Method) -> None:
    row = consultations_factories.consultation(method)
    assert save(row).status_code == 302
    saved = Consultation.objects.get().rule
    assert saved == DEFAULT_RULES[method] | ({"stop": {"rounds_at_most": 3}} if method == Method.DELPHI else {})


def test_null_values_in_a_raw_rule_count_as_absent(row: Consultation) -> None:
    nulls = {"stop": None, "consensus": {"iqr_at_most": 3, "sd_at_most": None}}
    assert write(row, letter=orjson.dumps(DEFAULT_RULES[Method.DELPHI] | nulls).decode()).status_code == 302
    assert Consultation.objects.get().rule == DEFAULT_RULES[Method.DELPHI]
    assert save(row).status_code == 302


def test_what_has_no_field_is_not_lost(row: Consultation) -> None:
    raw_rule = DEFAULT_RULES[Method.DELPHI] | {"ipras": True, "consensus": {"iqr_at_most": 3, "share_at_least": 0.5}}
    assert write(row, letter=orjson.dumps(raw_rule).decode()).status_code == 302
    assert Consultation.objects.get().rule == raw_rule
    assert save(row, iqr="2").status_code == 302
    stored = Consultation.objects.get().rule
    assert (stored["ipras"], stored["consensus"]) == (True, {"iqr_at_most": 2, "share_at_least": 0.5})


@pytest.mark.parametrize(
    ("method", "form_data", "field", "sentence"),
    [
        (Method.DELPHI, DELPHI | {"high": "1"}, "high", "The end of the scale must be higher than its start."),
        (Method.DELPHI, DELPHI | {"agreement": "7"}, "agreement", "This value is outside the scale."),
        (
            Method.DELPHI,
            DELPHI | {"disagreement": "4"},
            "disagreement",
            "The rejection threshold must be below the agreement threshold.",
        ),
        (
            Method.BUDGET,
            {"ballot": "dots", "allocation": "most-votes", "points": "2"},
            "winners",
            "Enter the number of options selected.",
        ),
        (Method.BUDGET, {"ballot": "dots", "allocation": "greedy", "points": "2"}, "budget", "Enter the budget."),
        (
            Method.BUDGET,
            {"ballot": "dots", "allocation": "most-votes", "winners": "2"},
            "points",
            "Enter the number each person has.",
        ),
        (
            Method.VOTE,
            {"majority": "mine"},
            "majority",
            "Select a valid choice. mine is not one of the available choices.",
        ),
        (Method.CONSENT, {"review_months": "0"}, "review_months", "Ensure this value is greater than or equal to 1."),
    ],
)
def test_an_invalid_rule_is_reported_and_the_input_preserved(
    method: Method, form_data: dict[str, Any], field: str, sentence: str
) -> None:
    row = consultations_factories.consultation(method)
    answer = write(row, **form_data)
    assert answer.status_code == 422
    assert answer.context["form"].errors[field] == [sentence]
    assert Consultation.objects.get().rule == DEFAULT_RULES[method]


@pytest.mark.parametrize(
    ("raw_rule", "sentence"),
    [
        ("{", "This is not JSON: check its braces, commas and quotation marks."),
        ("[1]", "The rule is a list of names and values."),
        ('{"scale": [1, 9]}', "consensus"),
        ('{"scale": [1, 9], "consensus": {"iqr_at_most": 3}, "couleur": 1}', "couleur"),
    ],
)
def test_an_unparsable_raw_rule_is_rejected_and_the_input_preserved(
    row: Consultation, raw_rule: str, sentence: str
) -> None:
    answer = write(row, letter=raw_rule)
    assert answer.status_code == 422
    assert sentence in answer.content.decode()
    assert "".join(answer.context["json_form"]["letter"].value().split()) == "".join(raw_rule.split())
    assert Consultation.objects.get().rule == DEFAULT_RULES[Method.DELPHI]


def test_a_locked_rule_shows_its_hash_and_accepts_no_change(row: Consultation) -> None:
    consultations_factories.open_round(row)
    page = client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "rule")).content.decode()
    row = Consultation.objects.get()
    assert row.rule_hash in page and "Nobody can change it, not even you." in page
    assert "Save the rule" not in page
    refused = write(row, **DELPHI)
    assert refused.status_code == 422
    assert Consultation.objects.get().rule == row.rule
