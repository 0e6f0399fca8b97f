"""Reports of an opinion map, dots, a vote and a consent process match their pages."""

import json
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from django.core.cache import cache
from django.core.management import call_command
from django.test import Client
from django.urls import reverse
from pytest_django.fixtures import DjangoAssertNumQueries

from boucle.foundation.core import clock
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.consent import actions as consent_actions
from boucle.together.consultations.decisions import actions as decisions_actions
from boucle.together.consultations.enums import ConsentStep, ItemType, Method
from boucle.together.consultations.models import Consultation, Item
from boucle.together.consultations.opinions import maps
from boucle.together.consultations.results import report
from tests.factories import consultations
from tests.together.consultations import consent_factory, conversations

pytestmark = pytest.mark.django_db
Content = dict[str, Any]


@pytest.fixture(autouse=True)
def clear_map_cache() -> None:
    cache.clear()


def plain(text: str) -> str:
    return text.replace("\u00a0", " ").replace("\u202f", " ")


def consultation_url(row: Consultation, name: str) -> str:
    return reverse(f"consultations:{name}", args=[row.contribution.reference])


def get_report_json(row: Consultation) -> Content:
    """The report as JSON, with plain spaces."""
    answer = Client().get(consultation_url(row, "report_json"))
    assert answer.status_code == 200
    found: Content = json.loads(plain(answer.content.decode()))
    return found


def section(found: Content, title: str) -> Content:
    """The only section with this title."""
    (one,) = [each for each in found["sections"] if each["title"] == title]
    return dict(one)


def rows(found: Content, title: str) -> list[list[str]]:
    return list(section(found, title)["table"]["rows"])


def line(found: Content, topic: str) -> str:
    (one,) = [each["said"] for each in found["checklist"] if each["topic"] == topic]
    return str(one)


def files(found: Content) -> list[str]:
    (one,) = [each["files"] for each in found["sections"] if each["files"]]
    return [file["path"].split("/", 3)[-1] for file in one]


def check_whole(row: Consultation, found: Content) -> None:
    """The page and the PDF hold the same content; every file that is named is there."""
    client = Client()
    page = (
        plain(client.get(consultation_url(row, "report")).content.decode())
        .replace("&#x27;", "'")
        .replace("&quot;", '"')
    )
    for each in found["sections"]:
        cells = [cell for cells in (each["table"] or {"rows": []})["rows"] for cell in cells]
        assert all(row_cells in page for row_cells in (each["title"], *each["paragraphs"], each["command"], *cells)), (
            each
        )
        assert all(client.get(file["path"]).status_code == 200 for file in each["files"])
    assert all(line["topic"] in page and line["said"] in page for line in found["checklist"] if line["said"])
    printed = client.get(consultation_url(row, "report_pdf"))
    assert (printed["Content-Type"], printed.content[:5]) == ("application/pdf", b"%PDF-")


def mapped(**settings: Any) -> tuple[Consultation, list[Item]]:
    row, items = conversations.opened(**settings)
    conversations.two_camps(row, items)
    return consultations.close(row), items


def dotted(values: list[dict[int, int]]) -> Consultation:
    """Three ideas, one selected."""
    rule = {"ballot": "dots", "points": 2, "per_item": 2, "allocation": "most-votes", "winners": 1}
    row = consultations.consultation(Method.BUDGET, rule=rule, minimum_cell=3)
    items = [consultations.item(row, ItemType.OPTION, f"Idée {number}") for number in (1, 2, 3)]
    consultations.open_round(row, items)
    row.refresh_from_db()
    for dots in values:
        participant, code = consultations.participant(row)
        answers.save_option_answers(participant=participant, values={items[at]: count for at, count in dots.items()})
        answers.submit_ballot(participant=participant, code=code)
    return consultations.close(row)


def voted(values: list[int], **settings: Any) -> Consultation:
    row = consultations.consultation(Method.VOTE, **({"minimum_cell": 3} | settings))
    item = consultations.item(row, ItemType.PROPOSAL, "Ouvrir la salle ?")
    round_ = consultations.open_round(row, [item])
    for value in values:
        consultations.answered(round_, value)
    return consultations.close(row)


def consented(*values: int) -> Consultation:
    """One objection that entered the text, a question, a reaction, these answers."""
    row = consent_factory.begun(minimum_cell=3)
    user = consultations.facilitator(row)
    participant, _code = consultations.participant(row)
    question = consent_actions.ask_question(participant=participant, text="Qui a la clé ?")
    consent_actions.answer_question(remark=question, user=user, text="La gardienne.")
    row = consent_factory.advance_to(ConsentStep.REACT, row)
    consent_actions.react_to_proposal(participant=participant, text="Cela me rassure.")
    row = consent_factory.advance_to(ConsentStep.OBJECT, row)
    objection, _participant = consent_factory.objected(row)
    row = consent_actions.go_to_next_step(consultation=row, user=user)
    taken = {objection.pk: "Un agent est là."}
    consent_actions.amend_proposal(
        consultation=row, user=user, text=consent_factory.MENDED, note="Un agent de soin", integrates=taken
    )
    return consent_factory.decided_by(row, *values)


def test_a_map_report_gives_groups_common_ground_and_stability() -> None:
    row, items = mapped(seed=7)
    found = get_report_json(row)
    check_whole(row, found)
    groups = rows(found, "Résultats")
    assert [(name, people) for name, people, *_rest in groups] == [("Groupe A", "8"), ("Groupe B", "8")]
    joining = {row_cells[0] for row_cells in rows(found, "Points d’accord entre les groupes")}
    assert joining == {f"« {items[at].text} »" for at in conversations.JOINING}
    assert len(rows(found, "Toutes les phrases")) == len(items)
    assert "16 personnes, 8 phrases, 128 votes." in section(found, "Résultats")["paragraphs"]
    assert line(found, "Les deux comptes : derniers votes, et tous les votes").startswith("128 derniers votes")
    assert files(found) == [
        "votes.csv",
        "all-votes.csv",
        "statements.csv",
        "map.json",
        "results/rule.json",
    ]


def test_the_command_of_the_report_of_a_map_gives_its_groups(tmp_path: Path, capfd: pytest.CaptureFixture[str]) -> None:
    row, _items = mapped(seed=7)
    command = section(get_report_json(row), "Refaire le calcul")["command"].split()
    file = tmp_path / command[3]
    answer = Client().get(consultation_url(row, "votes_csv"))
    assert f'filename="{file.name}"' in answer["Content-Disposition"]
    file.write_bytes(b"".join(answer))
    call_command("recompute", "opinions", str(file), *command[4:])
    shown = Client().get(consultation_url(row, "map_json")).json()
    assert json.loads(capfd.readouterr().out)["groups"] == shown["groups"]


def test_a_map_without_clear_groups_states_it_and_shows_what_most_share() -> None:
    row, items = conversations.opened()
    for _ in range(12):
        conversations.person(row, items, [1] * len(items))
    found = get_report_json(consultations.close(row))
    check_whole(row, found)
    assert "Tout le monde vote de la même façon" in section(found, "Résultats")["paragraphs"][0]
    assert section(found, "Résultats")["table"] is None
    assert rows(found, "Ce que la plupart partagent")[0][1].startswith("100 % pour")


def test_a_map_that_is_being_computed_is_waited_for(monkeypatch: pytest.MonkeyPatch) -> None:
    row, _items = mapped()
    monkeypatch.setattr(maps, "MAX_INLINE_VOTES", 10)
    client = Client()
    assert client.get(consultation_url(row, "report")).headers["Location"] == consultation_url(row, "results")
    for name in ("report_pdf", "report_json"):
        answer = client.get(consultation_url(row, name))
        assert (answer.status_code, answer["Retry-After"]) == (503, "60")


def test_a_map_of_too_few_people_reveals_no_answers() -> None:
    row, items = conversations.opened()
    for _ in range(4):
        conversations.person(row, items, [1] * len(items))
    found = get_report_json(consultations.close(row))
    check_whole(row, found)
    assert items[0].text not in str(found)
    assert [each for each in found["sections"] if each["command"] or each["files"]] == []


def test_a_statement_set_aside_is_in_the_counts_and_its_text_is_not() -> None:
    row, items = conversations.opened()
    conversations.two_camps(row, items)
    Item.objects.filter(pk=items[0].pk).update(is_withdrawn=True)
    found = get_report_json(consultations.close(row))
    assert items[0].text not in str(found)
    assert line(found, "Phrases écartées par la modération") == "1"


def test_the_report_of_dots_gives_the_reason_of_each_line_and_other_rules() -> None:
    row = dotted([{0: 2}, {0: 1, 1: 1}, {1: 1}, {0: 1}])
    found = get_report_json(row)
    check_whole(row, found)
    winners = [["1. Idée 1", "4 points de 3 personnes", "Retenue : n° 1, avec 4 points de 3 personnes."]]
    assert rows(found, "Ce qui est retenu") == winners
    assert rows(found, "Classement et motifs")[2] == [
        "3. Idée 3",
        "0 personne",
        "Non retenue : personne n’a voté pour elle.",
    ]
    rules = section(found, "Les mêmes bulletins, d’autres règles")["table"]
    assert rules["head"] == ["Ligne", "Les plus votées (la règle écrite)", "Parts égales"]
    assert line(found, "Départage des ex æquo").startswith("Le plus de points, puis")
    assert files(found) == ["ballots.pb", "ballots.csv", "results/rule.json", "receipts.json"]


def test_the_command_of_the_report_of_dots_gives_the_same_winners(
    tmp_path: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    row = dotted([{0: 2}, {0: 1, 1: 1}, {1: 1}, {0: 1}])
    command = section(get_report_json(row), "Refaire le calcul")["command"].split()
    file = tmp_path / command[3]
    answer = Client().get(consultation_url(row, "ballots_pb"))
    assert f'filename="{file.name}"' in answer["Content-Disposition"]
    file.write_bytes(b"".join(answer))
    call_command("recompute", "budget", str(file), *command[4:])
    assert json.loads(capfd.readouterr().out)["winners"] == ["1"]


def test_dots_of_too_few_people_are_hidden() -> None:
    found = get_report_json(dotted([{0: 2}, {1: 1}]))
    assert "Idée" not in str(found)
    assert [each for each in found["sections"] if each["command"] or each["files"]] == []


def test_the_report_of_a_vote_gives_counts_quorum_and_verdict() -> None:
    row = voted([1, 1, 1, -1, 0], quorum=4)
    found = get_report_json(row)
    check_whole(row, found)
    asked = section(found, "1. Ouvrir la salle ?")
    assert asked["paragraphs"] == [
        "Adopté. 3 oui, 1 non, 1 ni l’un ni l’autre ; il fallait 2 oui.",
        "Quorum atteint : 5 ont voté, il en fallait 4.",
    ]
    assert [row_cells[:2] for row_cells in asked["table"]["rows"]] == [
        ["oui", "3"],
        ["non", "1"],
        ["ni oui ni non", "1"],
    ]
    assert [row_cells[1] for row_cells in rows(found, "1. Les mêmes votes, trois règles")] == [
        "Proposition rejetée",
        "Proposition rejetée",
        "Proposition adoptée",
    ]
    assert line(found, "Quorum") == "4 personnes doivent voter ; qui s’abstient compte."
    assert files(found) == ["ballots.csv", "results/rule.json", "receipts.json"]


def test_the_file_of_a_vote_adds_up_to_its_report() -> None:
    row = voted([1, 1, 1, -1, 0])
    lines = b"".join(Client().get(consultation_url(row, "ballots_csv"))).decode().splitlines()[1:]
    counted = {value: sum(row_cells.endswith(f",{value}") for row_cells in lines) for value in ("1", "-1", "0")}
    texts = {
        name: int(count)
        for name, count, _share in section(get_report_json(row), "1. Ouvrir la salle ?")["table"]["rows"]
    }
    assert counted == {"1": texts["oui"], "-1": texts["non"], "0": texts["ni oui ni non"]}


def test_a_vote_of_too_few_people_has_no_count() -> None:
    found = get_report_json(voted([1, -1]))
    assert "oui, " not in str(found) and "Ouvrir la salle" not in str(found)
    assert [each for each in found["sections"] if each["files"]] == []


def test_vote_report_query_count_does_not_grow_with_votes(
    django_assert_max_num_queries: DjangoAssertNumQueries,
) -> None:
    row = voted([1] * 12)
    with django_assert_max_num_queries(30):
        Client().get(consultation_url(row, "report_json"))


def test_the_consent_report_gives_the_history_of_the_proposal() -> None:
    row = consented(1, 1, 0)
    found = get_report_json(row)
    check_whole(row, found)
    outcome = section(found, "Résultats")
    assert outcome["paragraphs"] == [
        "Personne ne dit non : la proposition passe.",
        "2 disent oui, 1 peut vivre avec, 0 dit non.",
    ]
    assert [(name, result) for name, _asks, result in outcome["table"]["rows"]] == [
        ("Consentement", "Proposition adoptée"),
        ("Consensus", "Proposition rejetée : tout le monde ne dit pas oui"),
        ("Majorité", "Proposition adoptée"),
    ]
    ((_who, reason, amendment, outcome),) = rows(found, "Objections")
    assert (reason, amendment) == ("Personne ne surveille les appareils.", "Un agent de soin est présent.")
    assert outcome == "Intégrée à la proposition. Un agent est là. Dans la version 2."
    assert [row_cells[1:] for row_cells in rows(found, "Questions et réponses")] == [
        ["Qui a la clé ?", "La gardienne."]
    ]
    assert [row_cells[1:] for row_cells in rows(found, "Réactions")] == [["Cela me rassure."]]
    texts = [each["paragraphs"][-1] for each in found["sections"] if each["title"].startswith("Version ")]
    assert texts == [consent_factory.MENDED, consent_factory.TEXT]
    assert files(found) == ["ballots.csv", "results/rule.json", "receipts.json"]


def test_the_file_of_consent_holds_one_answer_by_line_and_nobody() -> None:
    row = consented(1, 0, -1)
    lines = b"".join(Client().get(consultation_url(row, "ballots_csv"))).decode().splitlines()[1:]
    assert [row_cells.split(",")[1] for row_cells in lines] == ["-1", "0", "1"]


def test_two_answers_are_in_no_report_and_no_file_of_consent() -> None:
    row = consented(1, 1)
    found, page = get_report_json(row), Client().get(consultation_url(row, "consent")).content.decode()
    check_whole(row, found)
    assert section(found, "Résultats")["table"] is None
    assert "disent oui" not in str(found) and "tout le monde dit oui" not in page
    assert files(found) == ["results/rule.json", "receipts.json"]
    assert Client().get(consultation_url(row, "ballots_csv")).status_code == 403


def test_consent_that_hides_nothing_keeps_its_last_answers_until_the_close() -> None:
    row = consent_factory.advance_to(ConsentStep.DECIDE, consent_factory.begun(is_hidden=False, minimum_cell=3))
    for value in (1, 1, 0):
        participant, code = consultations.participant(row)
        consent_actions.cast_final_vote(participant=participant, code=code, value=value)
    found = get_report_json(row)
    assert section(found, "Résultats")["paragraphs"] == ["La proposition est encore en discussion : rien n’est décidé."]
    assert "disent oui" not in str(found)
    assert Client().get(consultation_url(row, "ballots_csv")).status_code == 403


def test_the_report_includes_the_decision_with_what_is_retained_and_why() -> None:
    row = voted([1, 1, 1])
    choices = {item: decisions_actions.ItemOutcome(True, "Trois oui, aucun non.") for item in row.items.all()}
    user = consultations.facilitator(row)
    decisions_actions.publish_decision(
        consultation=row,
        user=user,
        text="La salle ouvre.",
        review_on=clock.today() + timedelta(days=90),
        outcomes=choices,
    )
    made = section(get_report_json(row), "Décision")
    assert made["paragraphs"][0] == "La salle ouvre."
    assert made["table"]["rows"] == [["Ouvrir la salle ?", "retenue", "Trois oui, aucun non."]]


def test_the_json_of_a_report_is_the_content_of_its_page() -> None:
    row = voted([1, 1, -1])
    response = Client().get(consultation_url(row, "report"))
    made = response.context["report"]
    assert isinstance(made, report.Report)
    assert json.loads(plain(json.dumps(report.serialize_report(made), ensure_ascii=False))) == get_report_json(row)
    tables = [each["table"] for each in get_report_json(row)["sections"] if each["table"]]
    assert {tuple(table) for table in tables} == {("caption", "head", "rows")}
    assert len(made.answered) == sum(1 for one in made.checklist if one.said) < len(made.checklist)


@pytest.mark.parametrize("make", [lambda: mapped()[0], lambda: dotted([{0: 1}] * 3), lambda: voted([1] * 3)])
def test_a_page_of_results_leads_to_its_report(make: Any) -> None:
    row = make()
    page = Client().get(consultation_url(row, "results")).content.decode()
    assert consultation_url(row, "report") in page and consultation_url(row, "report_pdf") in page


def test_the_page_of_consent_leads_to_its_report() -> None:
    row = consented(1, 1, 1)
    page = Client().get(consultation_url(row, "results"), follow=True).content.decode()
    assert consultation_url(row, "report") in page and consultation_url(row, "report_pdf") in page
