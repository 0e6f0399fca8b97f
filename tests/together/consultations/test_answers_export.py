"""The answers of a Delphi, without names, and the command that computes them again."""

import csv
import hashlib
import io
from pathlib import Path
from typing import Any

import orjson
import pytest
from django.test import Client
from django.urls import reverse

from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.delphi import downloads, verdicts
from boucle.together.consultations.delphi import queries as delphi_queries
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.management.recompute import delphi as recompute_delphi
from boucle.together.consultations.models import Consultation, Item
from tests import scenes
from tests.factories import consultations, delphi

pytestmark = pytest.mark.django_db


def lines(row: Consultation) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(downloads.render_answers_csv(delphi_queries.load_answers(row)))))


def consultation_url(row: Consultation, name: str) -> str:
    return reverse(f"consultations:{name}", args=[row.contribution.reference])


def test_a_row_has_an_anonymous_participant_the_round_the_answer_and_the_family() -> None:
    row, items = delphi.two_rounds(groups=["Soins"] * 7)

    found = lines(row)

    assert list(found[0]) == list(downloads.COLUMNS)
    assert len(found) == 7 * 2 + 6 * 2
    assert {line["item"] for line in found} == {str(item.number) for item in items}
    assert {line["group"] for line in found} == {"Soins"}


@scenes.scene
def two_rounds() -> tuple[Consultation, list[Item]]:
    return delphi.two_rounds()


def test_a_participant_has_one_number_that_is_neither_their_id_nor_their_rank(
    two_rounds: tuple[Consultation, list[Item]],
) -> None:
    row, _items = two_rounds

    found = lines(row)

    people = {line["participant"] for line in found}
    assert len(people) == 7
    assert not people & {str(participant.pk) for participant in row.participants.all()}
    assert not people & {str(place) for place in range(8)}
    assert [line["participant"] for line in found] == sorted(line["participant"] for line in found)


def test_a_small_family_is_hidden_as_is_one_that_would_reveal_it_by_subtraction() -> None:
    row, _items = delphi.two_rounds(groups=["Soins"] * 5 + ["Habitants"] * 2)

    assert {line["group"] for line in lines(row)} == {""}


def test_no_opinion_is_an_empty_cell() -> None:
    row, _items = delphi.two_rounds([(8, 8, 8, 8, 8, None)], [(8, 8, 8, 8, 8, None)])

    assert sum(line["value"] == "" for line in lines(row)) == 2


def test_the_command_prints_the_same_results_as_the_page(client: Client, tmp_path: Path) -> None:
    row, items = delphi.two_rounds(groups=["Soins"] * 7)
    for name in ("answers_csv", "rule_json"):
        response = client.get(consultation_url(row, name))
        content = b"".join(response) if response.streaming else response.content
        (tmp_path / name).write_bytes(content)
    result = recompute_delphi.run({"answers": tmp_path / "answers_csv", "rule": tmp_path / "rule_json"})

    printed = orjson.loads(orjson.dumps(result))["rounds"]["2"]["items"]
    shown = {str(one.item.number): one for one in verdicts.compute_item_verdicts(delphi_queries.load_answers(row))}
    assert set(printed) == set(shown) == {str(item.number) for item in items}
    for number, judged in shown.items():
        assert printed[number]["verdict"] == judged.verdict
        assert printed[number]["median"] == judged.last.item.summary.median
        assert judged.last.stability is not None
        assert printed[number]["stability"]["histogram"] == judged.last.stability.histogram


def test_the_rule_is_published_to_the_byte(client: Client, two_rounds: tuple[Consultation, list[Item]]) -> None:
    row, _items = two_rounds

    content = client.get(consultation_url(row, "rule_json")).content

    assert hashlib.sha256(content).hexdigest() == row.rule_hash


@scenes.scene
def unfinished() -> tuple[Consultation, list[Item]]:
    return delphi.two_rounds(is_closed=False)


@pytest.mark.parametrize("name", ["answers_csv", "answers_json", "rule_json", "report", "report_pdf", "report_json"])
def test_nothing_is_exported_before_the_close(
    client: Client, unfinished: tuple[Consultation, list[Item]], name: str
) -> None:
    row, _items = unfinished

    assert client.get(consultation_url(row, name)).status_code == 403


@pytest.mark.parametrize("name", ["answers_csv", "answers_json"])
def test_so_few_people_are_not_given_away(client: Client, name: str) -> None:
    row, _items = delphi.two_rounds([(8, 8, 8, 8)], [(8, 8, 8, 8)])

    assert client.get(consultation_url(row, name)).status_code == 403


def test_the_open_round_is_in_no_export() -> None:
    row, items = delphi.two_rounds(is_closed=False, is_hidden=False)
    third = consultations.open_round(row, items)
    consultations.answered(third, 9)

    assert {line["round"] for line in lines(row)} == {"1", "2"}


def test_other_types_are_in_the_json_and_free_text_is_not(client: Client) -> None:
    row = consultations.consultation()
    items = [
        consultations.item(row, ItemType.OPEN),
        consultations.item(row, ItemType.RANKING, settings={"options": ["a", "b"]}),
        consultations.item(row, ItemType.ESTIMATE),
    ]
    consultations.open_round(row, items)
    values: list[Any] = ["Mes mots à moi.", [1, 0], {"low": 1, "best": 2, "high": 40}]
    for _ in range(5):
        participant, code = consultations.participant(row)
        for item, value in zip(items, values, strict=True):
            answers.save_answer(participant=participant, item=item, value=value)
        answers.submit_ballot(participant=participant, code=code)
    consultations.close(row)

    response = client.get(consultation_url(row, "answers_json"))

    found = response.json()
    assert b"Mes mots" not in response.content
    assert {str(line["value"]) for line in found["answers"]} == {str(values[1]), str(values[2])}
    assert [item["type"] for item in found["items"]] == ["open", "ranking", "estimate"]
    assert lines(Consultation.objects.get(pk=row.pk)) == []


def test_a_stranger_consultation_has_no_file(client: Client) -> None:
    assert client.get(reverse("consultations:answers_csv", args=["rien-du-tout"])).status_code == 404
