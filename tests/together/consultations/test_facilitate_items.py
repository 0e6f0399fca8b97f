"""What is asked is written, put in order, imported; what was asked no longer changes."""

from typing import Any

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation, Item
from tests import scenes
from tests.factories import accounts
from tests.factories import consultations as consultations_factories
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

pytestmark = pytest.mark.django_db

SCALE = {"type": "scale", "text": "La commune prévient.", "low": "1", "high": "9"}
CHOICE = {"type": "choice", "text": "Qui prévient ?", "options": "la commune\nla préfecture\n", "most": "1"}


@scenes.scene
def row() -> Consultation:
    return consultations_factories.consultation()


def add(row: Consultation, **form_data: Any) -> Any:
    return client_for(consultations_factories.facilitator(row)).post(consultation_url(row, "items"), form_data)


@pytest.mark.parametrize(
    ("method", "form_data", "settings"),
    [
        (Method.DELPHI, SCALE, {"scale": [1, 9]}),
        (
            Method.DELPHI,
            SCALE | {"low": "0", "high": "4", "left": "pas du tout", "right": "tout à fait"},
            {"scale": [0, 4], "ends": ["pas du tout", "tout à fait"]},
        ),
        (Method.DELPHI, {"type": "open", "text": "Qu’a-t-il manqué ?"}, {}),
        (Method.DELPHI, {"type": "estimate", "text": "Combien d’heures ?", "unit": "heures"}, {"unit": "heures"}),
        (Method.DELPHI, CHOICE, {"options": ["la commune", "la préfecture"], "most": 1}),
        (
            Method.DELPHI,
            {"type": "ranking", "text": "Dans quel ordre ?", "options": "un\ndeux"},
            {"options": ["un", "deux"]},
        ),
        (
            Method.DELPHI,
            {
                "type": "placement",
                "text": "Où placez-vous cela ?",
                "across_low": "seul",
                "across_high": "ensemble",
                "up_low": "après",
                "up_high": "avant",
            },
            {"axes": [["seul", "ensemble"], ["après", "avant"]]},
        ),
        (Method.OPINIONS, {"text": "Les écoles ferment trop vite."}, {}),
        (Method.BUDGET, {"text": "Un groupe électrogène", "cost": "4000"}, {}),
        (Method.VOTE, {"type": "proposal", "text": "Nous adoptons le plan."}, {}),
    ],
)
def test_each_type_has_its_own_settings(method: Method, form_data: dict[str, Any], settings: dict[str, Any]) -> None:
    row = consultations_factories.consultation(method)
    answer = add(row, **form_data)
    assert answer.status_code == 302, answer.context["form"].errors
    item = row.items.get()
    assert (item.text, item.settings) == (form_data["text"], settings)
    assert item.type == form_data.get("type", item.type)
    assert item.cost == (int(form_data["cost"]) if "cost" in form_data else None)
    page = client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "item", item.number))
    assert page.context["form"]["text"].value() == form_data["text"]


@pytest.mark.parametrize(
    ("form_data", "field", "sentence"),
    [
        (SCALE | {"text": " "}, "text", "Enter the question text."),
        (SCALE | {"high": "1"}, "high", "The scale must increase, with at most 21 points."),
        (SCALE | {"high": "60"}, "high", "The scale must increase, with at most 21 points."),
        (CHOICE | {"options": "une seule"}, "options", "Enter 2 to 40 answers, one per line."),
        (CHOICE | {"options": "Oui\nouï"}, "options", "Two lines say the same: remove one."),
        (CHOICE | {"most": "3"}, "most", "There are fewer answers than that."),
    ],
)
def test_an_invalid_item_is_rejected_and_the_input_preserved(
    row: Consultation, form_data: dict[str, Any], field: str, sentence: str
) -> None:
    answer = add(row, **form_data, detail="Ce qu’il faut savoir")
    assert answer.status_code == 422
    assert answer.context["form"].errors[field] == [sentence]
    assert "Ce qu’il faut savoir" in answer.content.decode()
    assert not Item.objects.exists()


def test_a_cost_is_needed_where_a_budget_is_spent() -> None:
    row = consultations_factories.consultation(Method.BUDGET)
    Consultation.objects.update(rule={"ballot": "approval", "allocation": "greedy", "budget": 10_000})
    assert add(row, text="Un groupe électrogène").status_code == 422
    assert add(row, text="Un groupe électrogène", cost="4000").status_code == 302


def test_many_lines_become_items_and_the_same_list_again_adds_none() -> None:
    row = consultations_factories.consultation(Method.BUDGET)
    client = client_for(consultations_factories.facilitator(row))
    lines = {"lines": "Qui prévient ?\n\nOù recharger ?\n qui prévient ? \n"}
    for sentence in ("2 lines added. 1 was there already.", "0 lines added. 3 were there already."):
        page = client.post(consultation_url(row, "items_many"), lines, follow=True)
        assert sentence in page.content.decode()
    assert [item.text for item in row.items.all()] == ["Qui prévient ?", "Où recharger ?"]


@pytest.mark.parametrize(
    ("lines", "sentence"),
    [
        ("", "This field is required."),
        ("x" * 601, "is too long: 600 characters at most."),
        ("x\n" * 501, "At most 500 lines: shorten the list."),
    ],
)
def test_an_invalid_list_is_rejected_and_the_input_preserved(lines: str, sentence: str) -> None:
    row = consultations_factories.consultation(Method.OPINIONS)
    answer = client_for(consultations_factories.facilitator(row)).post(
        consultation_url(row, "items_many"), {"lines": lines}
    )
    assert answer.status_code == 422
    assert sentence in answer.content.decode()
    assert lines.strip()[:40] in answer.content.decode()


def test_items_can_be_edited_moved_and_removed_until_they_are_asked(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    first, second = consultations_factories.item(row, text="un"), consultations_factories.item(row, text="deux")
    client.post(consultation_url(row, "item_move", second.number), {"way": "up"})
    assert [item.text for item in row.items.all()] == ["deux", "un"]
    client.post(consultation_url(row, "item", 1), SCALE | {"text": "deux, mieux dit"})
    assert row.items.get(number=1).text == "deux, mieux dit"
    client.post(consultation_url(row, "item_remove", 2))
    assert [item.pk for item in row.items.all()] == [second.pk]
    assert not Item.objects.filter(pk=first.pk).exists()


def test_an_asked_item_is_locked_and_marked_as_such(row: Consultation) -> None:
    item = consultations_factories.item(row, text="un")
    consultations_factories.open_round(row, [item])
    client = client_for(consultations_factories.facilitator(row))
    assert "asked: locked" in client.get(consultation_url(row, "items")).content.decode()
    assert "and can never be changed" in client.get(consultation_url(row, "item", 1)).content.decode()
    assert client.post(consultation_url(row, "item", 1), SCALE | {"text": "deux"}).status_code == 422
    for route in ("item_remove", "item_move"):
        page = client.post(consultation_url(row, route, 1), follow=True)
        assert "and can never be changed" in page.content.decode()
    item.refresh_from_db()
    assert item.text == "un"


def test_a_stranger_writes_nothing(row: Consultation) -> None:
    consultations_factories.item(row)
    client = client_for(accounts.stranger())
    for route, rest in (("items", ()), ("items_many", ()), ("item", (1,)), ("item_remove", (1,)), ("item_move", (1,))):
        assert client.post(consultation_url(row, route, *rest), SCALE).status_code == 403
    assert (
        client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "item", 99)).status_code == 404
    )


def test_query_count_does_not_grow_with_items(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    counts = []
    for _ in range(2):
        consultations_factories.item(row)
        with CaptureQueriesContext(connection) as queries:
            client.get(consultation_url(row, "items"))
        counts.append(len(queries))
        for _ in range(20):
            consultations_factories.item(row)
    assert counts[1] <= counts[0]
