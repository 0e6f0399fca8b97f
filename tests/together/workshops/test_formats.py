"""Prospective scenarios, the Liège tables, and a workshop's link to a crisis."""

import pytest
from django.test import Client

from boucle.together.workshops.cards.actions import cards, marks
from boucle.together.workshops.models import Workshop
from boucle.together.workshops.steps.actions import copying
from tests.factories import contributions, workshops
from tests.together.workshops.clients import join, press, read, read_pdf, send

pytestmark = pytest.mark.django_db


def list_futures(made: Workshop) -> list[list[str]]:
    matrix = workshops.result(made, 5).matrix
    return [[card.text for card in row] for _outcome, row in matrix.rows] if matrix else []


def test_the_two_chosen_uncertainties_become_the_axes_of_four_futures(client: Client) -> None:
    made, user = workshops.workshop("foresight")
    client.force_login(user)
    climate, network, help_ = workshops.written(workshops.step_under_way(made, user, 1), "Climat", "Réseau", "Entraide")
    assert "exactement deux incertitudes" in press(client, made, "go", step=6)
    vote = workshops.step_under_way(made, user, 3)
    marks.record_paper_votes(step=vote, user=user, totals={climate.pk: 1, network.pk: 5, help_.pk: 4})
    grid = workshops.step_under_way(made, user, 4)
    for about, lane, text in (
        (network, 0, "Fiable"),
        (network, 1, "Coupé"),
        (help_, 0, "Unis"),
        (help_, 1, "Loin"),
        (help_, 1, "Seuls"),
    ):
        last = cards.create_card(step=grid, text=text, place=cards.Place(lane, about))
    assert "« Entraide » demande deux issues" in press(client, made, "go", step=5)
    cards.set_highlighted(card=last, user=user, is_highlighted=True)
    for number in (5, 6, 5, 7):
        workshops.step_under_way(made, user, number)
    assert list_futures(made) == [["Fiable + Unis", "Fiable + Seuls"], ["Coupé + Unis", "Coupé + Seuls"]]
    future = workshops.result(made, 7).inputs[3]
    assert send(join(made, "Geai"), made, "write", step=7, about=future.pk, lane=2, text="Visiter") == ""
    result = workshops.result(made, 8)
    assert result.board.list_lineage(result.inputs[0])[0] == [network, help_]
    assert "AprèslacriseVisiter" in read_pdf(client, made, "report.pdf")
    assert not copying.copy_workshop(workshop=made, user=user).steps.get(number=5).cards.exists()

    assert "Les axes ont changé" in press(client, made, "hands", on=3, **{f"hands_{climate.pk}": 9})
    for lane, text in enumerate(("Doux", "Rude")):
        cards.create_card(step=grid, text=text, place=cards.Place(lane, climate))
    workshops.step_under_way(made, user, 5)
    assert list_futures(made) == [["Doux + Fiable", "Doux + Coupé"], ["Rude + Fiable", "Rude + Coupé"]]
    assert [entry.card.text for entry in workshops.result(made, 7).entries] == ["Visiter"]


def test_every_table_reads_the_model_sheets_and_the_wall_shows_one_grid(client: Client) -> None:
    made, user = workshops.workshop("liege")
    breakout = workshops.step_under_way(made, user, 8)
    model = workshops.result(made, 7).sheets[3]
    for name in ("Geai", "Héron", "Pic"):
        assert model.texts[2][1] in read(join(made, name), f"/w/{made.code}/")
    wall = read(client, f"/w/{made.code}/screen/?table={breakout.tables.all()[1].pk}")
    assert (wall.count('scope="col"'), wall.count('scope="row"')) == (4, 6)


def test_a_workshop_belongs_to_a_crisis_only_if_somebody_says_so(client: Client) -> None:
    made, user = workshops.workshop("free")
    place = made.contribution.territory
    crisis, address = contributions.situation(place), f"/t/{place.slug}/workshops/prepare/new/"
    client.force_login(user)
    assert "Cet atelier fait partie" in read(client, address)
    for ticked, situation in (("", None), ("on", crisis)):
        assert (
            client.post(
                address, {"title": "Printemps", "text": "Tous", "chain": "free", "situation": ticked}
            ).status_code
            == 302
        )
        assert Workshop.objects.latest("pk").contribution.situation == situation
