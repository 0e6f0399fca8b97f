"""Parallel tables, turns, worksheets and roles; changing device or table; writing together."""

import re
from datetime import timedelta

import pytest
from django.test import Client

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.tasks.models import Task
from boucle.together.workshops.cards.actions import cards, marks
from boucle.together.workshops.engine import merge
from boucle.together.workshops.models import Card, Participant, Table, Workshop
from boucle.together.workshops.steps import programme
from boucle.together.workshops.steps.actions import editing
from boucle.together.workshops.steps.board import load_board
from boucle.together.workshops.tables import actions as tables_actions
from tests.factories import accounts, workshops
from tests.html_forms import submit
from tests.together.workshops.clients import join, press, read, read_pdf, send

pytestmark = pytest.mark.django_db


def lead(client: Client, chain: str, step: int = 0) -> Workshop:
    made, user = workshops.workshop(chain)
    client.force_login(user)
    if step:
        workshops.step_under_way(made, user, step)
    return made


def test_each_table_runs_its_own_steps_and_a_late_card_reaches_its_table(client: Client) -> None:
    made = lead(client, "free")
    press(client, made, "steps", kind="breakout")
    press(client, made, "tables", on=2, format="debrief", count=2)
    first, second = Table.objects.all()
    client.post(
        f"/workshops/{made.contribution.reference}/lead/tables/{first.pk}/",
        {"name": "Eau", "question": "Et la pompe ?"},
    )
    press(client, made, "go", step=2)
    heron = join(made, "Héron")
    send(heron, made, "choose", step=2, table=first.pk)
    assert "Et la pompe ?" in read(heron, f"/w/{made.code}/")
    assert "réservée au rapporteur" in send(heron, made, "table/go", step=4)
    send(heron, made, "choose", step=3, rapporteur="")
    assert [bool(send(heron, made, "table/go", step=number)) for number in (4, 7, 1)] == [False, True, True]
    assert list(Table.objects.values_list("step", flat=True)) == [4, 6]
    send(heron, made, "choose", step=2, table=second.pk)
    assert send(heron, made, "write", step=3, text="Écrite hors ligne") == ""
    card = Card.objects.get(text="Écrite hors ligne")
    assert card.step.table == first and not Table.objects.exclude(rapporteur=None).exists()
    assert "autre table" in send(heron, made, "dots", step=4, **{f"dots_{card.pk}": 1})
    assert (
        "Suppression impossible"
        in client.post(
            f"/workshops/{made.contribution.reference}/lead/tables/{first.pk}/", {"remove": ""}, follow=True
        ).text
    )


def test_a_corrected_vote_reassigns_idle_tables_and_warns_about_the_others(client: Client) -> None:
    made = lead(client, "cnfpt", 2)
    press(client, made, "paper", on=2, text="A\nB\nC\nD\nE\nF")
    field = {card.text: f"hands_{card.pk}" for card in Card.objects.all()}
    press(client, made, "go", step=3)
    press(client, made, "hands", on=3, **{field[name]: 9 - rank for rank, name in enumerate("ABCD")})
    press(client, made, "go", step=4)
    press(client, made, "paper", on=Table.objects.get(topic__text="C").step, text="Déjà au travail")
    assert "plus retenue" not in press(client, made, "hands", on=3, **{field["E"]: 20})
    page = press(client, made, "hands", on=3, **{field["F"]: 30})
    assert [table.topic.text for table in Table.objects.all()] == ["A", "B", "C", "E"]
    assert "Table 3 travaille sur une question qui n’est plus retenue" in page and "n’a pas de table : F" in page
    made.held_at = clock.now().replace(hour=8)
    assert [slot.step.position for slot in programme.list_slots(load_board(made)) if slot.is_new_day] == [1, 4]


def test_the_plenary_shows_the_grid_and_placements_of_a_table_without_a_summary(client: Client) -> None:
    made = lead(client, "liege", 7)
    assert "/themes/" not in read(client, f"/workshops/{made.contribution.reference}/lead/")
    press(client, made, "go", step=8)
    table, model, heron = Table.objects.all()[1], made.steps.get(number=7).cards.all()[1], join(made, "Héron")
    grid, plane, _judge, _pilot = table.steps.all()
    person = Participant.objects.get()
    tables_actions.assign_table(table=table, user=made.facilitator, participant=person)
    assert send(heron, made, "write", step=grid.number, about=model.pk, text="Trop lent") == ""
    press(client, made, "go", step=plane.number)
    marks.place_on_plane(step=plane, participant=person, card_id=model.pk, x=20, y=70)
    for nickname, x in (("Geai", 10), ("geai", 0), ("Héron", 90), ("Aulne", 101), ("Aulne", "")):
        ballot = {"nickname": nickname, "cards": model.pk, f"x_{model.pk}": x, f"y_{model.pk}": 5}
        page = client.post(f"/workshops/{made.contribution.reference}/lead/ballot/", {"on": plane.number, **ballot})
        if nickname.lower() != "geai":  # refused, with what was typed
            assert f'name="x_{model.pk}" value="{x}"' in page.content.decode()
    assert sorted(plane.marks.values_list("x", flat=True)) == [0, 20] and Participant.objects.count() == 2
    page = press(client, made, "go", step=made.steps.get(type="summary").number)
    assert "Trop lent" in page and re.search(r'class="point-number" x="20"[^>]*>2<', page)


def test_a_paper_objection_needs_a_reason_and_counts_after_the_close(client: Client) -> None:
    made = lead(client, "free", 1)
    press(client, made, "paper", on=1, text="Un SMS")
    press(client, made, "steps", kind="consent")
    press(client, made, "go", step=2)
    assert "Saisir un bulletin papier" in press(client, made, "close", on=2)
    key = Card.objects.get().pk
    for reason, verdict in (("", ""), ("Trop cher", "objection")):
        ballot = {"on": 2, "nickname": "Geai", "cards": key, f"answer_{key}": -1, f"reason_{key}": reason}
        client.post(f"/workshops/{made.contribution.reference}/lead/ballot/", ballot)
        assert workshops.result(made, 2).count.tallies[0].verdict == verdict


def test_a_participant_must_choose_one_of_the_answers_to_a_proposal(client: Client) -> None:
    made = lead(client, "free", 1)
    press(client, made, "paper", on=1, text="Un SMS")
    press(client, made, "steps", kind="consent")
    press(client, made, "go", step=2)
    heron, vote = join(made, "Héron"), {"step": 2, "card": Card.objects.get().pk, "reason": "Trop cher"}
    for answer, status in (("", 422), (7, 422), (0, 302), (-1, 302)):
        assert heron.post(f"/w/{made.code}/answer/", {**vote, "answer": answer}).status_code == status
    press(client, made, "close", on=2)
    assert workshops.result(made, 2).count.tallies[0].verdict == "objection"


def test_an_abandoned_phone_does_not_replace_a_later_answer(client: Client) -> None:
    made = lead(client, "free", 1)
    press(client, made, "paper", on=1, text="Un SMS")
    press(client, made, "steps", kind="consent")
    press(client, made, "go", step=2)
    join(made, "Héron")
    vote = {"step": made.steps.get(number=2), "participant": Participant.objects.get()}
    vote["card_id"] = Card.objects.get().pk
    marks.answer_proposal(**vote, answer=1)
    with clock.backdate(clock.now() - timedelta(minutes=1)), pytest.raises(NotAllowedError, match="autre appareil"):
        marks.answer_proposal(**vote, answer=0)
    assert vote["step"].marks.get().value == 1


def test_somebody_who_changes_device_or_joins_twice_counts_once(client: Client) -> None:
    made = lead(client, "debrief", 1)
    phone, laptop, twin = join(made, "Héron"), Client(), join(made, "Héron 2")
    send(twin, made, "write", step=1, text="Une carte")
    (code,) = re.findall(r'class="code">(\w+)<', read(phone, f"/w/{made.code}/"))
    assert code in read(client, f"/workshops/{made.contribution.reference}/lead/people/")
    assert laptop.post(f"/w/{made.code}/", {"resume_code": "é"}).status_code == 422
    laptop.post(f"/w/{made.code}/", {"resume_code": code.lower()})
    press(client, made, "go", step=2)
    for device in (phone, laptop, twin):
        assert send(device, made, "dots", step=2, **{f"dots_{Card.objects.get().pk}": 2}) == ""
    assert workshops.result(made, 2).count.voters == 2
    heron, duplicate = Participant.objects.all()
    press(client, made, "people", participant=heron.pk, duplicate=duplicate.pk)
    assert [(tally.dots, tally.card.author) for tally in workshops.result(made, 2).count.tallies] == [(2, heron)]
    assert "ont été fusionnés" in read(twin, f"/w/{made.code}/")


def test_everybody_speaks_once_before_anybody_speaks_again(client: Client) -> None:
    made = lead(client, "focus", 2)
    heron, _geai = join(made, "Héron"), join(made, "Geai")
    dashboard = client.get(f"/workshops/{made.contribution.reference}/lead/")
    for _ in range(2):  # a double click
        assert "Héron a la parole" in submit(client, dashboard, "personne suivante", seen=0, follow=True).text
    assert "Vous avez la parole" in read(heron, f"/w/{made.code}/")
    join(made, "Aulne")
    speakers = [re.findall(r"(\w+) a la parole", press(client, made, "turn", on=2, seen=seen)) for seen in (1, 2, 3)]
    assert speakers == [["Geai"], ["Aulne"], ["Héron"]]


def test_brainwriting_worksheets_go_round(client: Client) -> None:
    made = lead(client, "creative", 1)
    devices = {name: join(made, name) for name in "ABC"}
    for name, device in devices.items():
        send(device, made, "write", step=1, text=f"idée{name}")
    for seen, expected in enumerate(["CAB", "BCA"]):
        press(client, made, "rotate", on=1, seen=seen)
        held = [set(re.findall(r"idée([ABC])", read(device, f"/w/{made.code}/"))) for device in devices.values()]
        assert held == [{name} for name in expected]


def test_roles_are_chosen_or_distributed_and_sign_the_cards(client: Client) -> None:
    made = lead(client, "scenario", 1)
    heron, geai = join(made, "Héron"), join(made, "Geai")
    send(heron, made, "choose", step=1, role=0)
    press(client, made, "roles", on=1)
    press(client, made, "go", step=2)
    for device in (heron, geai):
        send(device, made, "write", step=2, text="J’appelle")
    assert [card.byline for card in Card.objects.all()] == ["Héron · Maire", "Geai · Secours"]
    mine = Card.objects.earliest("pk").pk
    assert "vos propres cartes" in send(geai, made, "write", step=2, card=mine, text="Non")
    assert send(heron, made, "write", step=2, card=mine, withdraw=1) == ""
    assert len(workshops.result(made, 2).entries) == 1


def test_two_people_who_start_one_project_sheet_lose_nothing(client: Client) -> None:
    made = lead(client, "debrief", 1)
    press(client, made, "paper", on=1, text="L’eau")
    origin = Card.objects.get().pk
    press(client, made, "go", step=3)
    edits = [
        {"title": "Des bidons", "specific": "Vingt litres", "carrier": "Syndics"},
        {"specific": "Par palier", "due_on": "2027-03-31"},
    ]
    for name, edit in zip("AB", edits, strict=True):
        seen = {"seen_title": "L’eau", "seen_specific": "", "seen_carrier": "", "seen_due_on": ""}
        join(made, name).post(f"/w/{made.code}/project/{origin}/?step=3", {"title": "L’eau", **seen, **edit})
    (sheet,) = workshops.result(made, 3).projects
    assert (sheet.card.text, sheet.carrier, str(sheet.due_on)) == ("Des bidons", "Syndics", "2027-03-31")
    assert sheet.lines == [("Spécifique", "Vingt litres\nPar palier")] and not Task.objects.exists()
    join(made, "C").post(f"/w/{made.code}/project/{origin}/?step=3", {"title": "L’eau", **seen, "due_on": "2027-06-06"})
    (sheet,) = workshops.result(made, 3).projects
    assert str(sheet.due_on) == "2027-06-06" and "31 mars 2027" in sheet.lines[-1][1]


@pytest.mark.parametrize(
    ("current", "edited", "merged"),
    [
        ("a\nb", "b", "b"),
        ("a\nb\nc", "a\nb", "a\nb\nc"),
        ("a1\nb", "a2\nb", "a1\nb\na2"),
        ("a\nb\nc", "b", "b\nc"),
        ("a\nb\nc", "a\nb\nc", "a\nb\nc"),
    ],
)
def test_simultaneous_edits_are_merged_by_line(current: str, edited: str, merged: str) -> None:
    assert merge.merge_text("a\nb", current, edited) == merged


def test_criteria_are_edited_once_and_a_copy_keeps_the_preparation_only(client: Client) -> None:
    made = lead(client, "liege", 8)
    url, model, grid = (
        f"/workshops/{made.contribution.reference}/lead/",
        made.steps.get(number=7).cards.earliest("pk"),
        made.steps.get(type="grid", position=1),
    )
    assert send(join(made, "Héron"), made, "write", step=grid.number, about=model.pk, lane=4, text="Simple") == ""
    sheets = {"title": "Modèles", "minutes": 15}
    assert client.post(f"{url}steps/7/", sheets | {"lanes": "Enjeux"}).status_code == 422
    client.post(f"{url}steps/7/", sheets | {"lanes": "\n".join(["Coût", *grid.lanes])})
    assert [row.name for row in workshops.result(made, grid.number).rows if row.cells[0].entries] == ["Avantages"]
    other, device = accounts.user(), Client()
    device.force_login(other)
    press(client, made, "share", email=other.email)
    assert device.get(url).status_code == 200
    press(client, made, "unshare", user=other.pk)
    assert device.get(url).status_code == 403
    client.post(f"{url}settings/", {"copy": ""})
    copy = workshops.result(Workshop.objects.latest("pk"), grid.number)
    assert (len(copy.board.tables), len(copy.board.cards), copy.board.people) == (3, 1 + 4 + 3, [])
    assert copy.sheets[0].texts == workshops.result(made, 7).sheets[0].texts and copy.sheets[0].card != model


def test_the_synthesis_compares_the_models_that_tables_worked_on_separately(client: Client) -> None:
    made = lead(client, "models")
    user, url = made.facilitator, f"/workshops/{made.contribution.reference}/lead/"
    models = cards.create_cards_from_paper(step=made.steps.get(number=2), user=user, text="Norme\nLiving Lab")
    breakout, summary = (editing.add_step(workshop=made, user=user, kind=kind) for kind in ("breakout", "summary"))
    client.post(
        f"{url}steps/{breakout.number}/", {"title": "Tables", "minutes": 60, "sources": [2], "deals_topics": "on"}
    )
    press(client, made, "tables", on=breakout.number, format="comparison", count=2)
    workshops.step_under_way(made, user, breakout.number)
    for table, model in zip(Table.objects.all(), models, strict=True):
        assert workshops.result(made, table.step).inputs == [model]
        cards.create_card(step=table.steps.first(), text=f"Atout {model.text}", place=cards.Place(4, model))
    row = workshops.result(made, summary.number).rows[4]
    assert [(cell.name, cell.entries[0].card.text) for cell in row.cells] == [
        ("Norme", "Atout Norme"),
        ("Living Lab", "Atout Living Lab"),
    ]
    assert read_pdf(client, made, "report.pdf").count("AtoutNorme") == 1
    for page in (f"{url}?step={summary.number}", f"/w/{made.code}/screen/?step={summary.number}"):
        assert read(client, page).count("Atout Norme") == 1
