"""The pages of a workshop, without scripts: prepare, join, write, choose, end, read."""

import csv
import io

import pytest
from django.test import Client
from pytest_django import DjangoAssertNumQueries

from boucle.foundation.accounts.models import User
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.formats.presets import FORMATS
from boucle.together.workshops.models import Card, Participant, Step, Workshop
from boucle.together.workshops.steps.actions import workshop
from tests.factories import accounts, contributions, workshops
from tests.sweeps import readings
from tests.together.workshops.clients import join, press

pytestmark = pytest.mark.django_db


@pytest.fixture
def led(client: Client) -> tuple[Workshop, User]:
    """A workshop of the format from questions to projects; `client` is signed in as its facilitator."""
    made, user = workshops.workshop()
    client.force_login(user)
    return made, user


def test_a_coordinator_prepares_a_workshop_from_a_format(client: Client) -> None:
    place = contributions.commune()
    client.force_login(accounts.coordinator(place))
    address = f"/t/{place.slug}/workshops/prepare/new/"
    assert "Des questions aux projets" in client.get(address).content.decode()
    refused = client.post(address, {"chain": "innovation", "title": "", "text": "Tout le monde"})
    assert refused.status_code == 422 and "Indiquez le titre de l’atelier" in refused.content.decode()
    form_data = {"chain": "models", "title": "Quatre modèles", "text": "Tout le monde", "held_at": "2026-11-28T09:00"}
    dashboard = client.post(address, form_data, follow=True).content.decode()
    assert "Quatre modèles" in dashboard and "Enjeux" not in dashboard  # its first step has no columns
    assert [step.type for step in Workshop.objects.get().steps.all()] == [
        StepType.TALK,
        StepType.MODELS,
        StepType.GRID,
        StepType.PLANE,
        StepType.CARDS,
    ]
    assert "Quatre modèles" in client.get(f"/t/{place.slug}/workshops/prepare/").content.decode()


def test_people_join_with_a_code_and_a_nickname_and_write(led: tuple[Workshop, User], client: Client) -> None:
    made, _user = led
    press(client, made, "go", step=1)
    device = Client()
    wrong = device.post("/w/", {"code": "ZZZZ"})
    assert wrong.status_code == 422 and "Ce code n’ouvre rien" in wrong.content.decode()
    page = device.post("/w/", {"code": made.code.lower()}, follow=True).content.decode()
    assert "Votre surnom" in page
    heron = join(made, "Héron")
    twice = Client().post(f"/w/{made.code}/", {"nickname": "heron"})
    assert twice.status_code == 422 and "Ce surnom est déjà pris" in twice.content.decode()
    key = "0198f7a0-0000-7000-8000-000000000001"
    for _ in range(2):  # a double click
        page = heron.post(
            f"/w/{made.code}/write/", {"step": 1, "text": "<b>Plus d’eau</b>", "form_key": key}, follow=True
        ).content.decode()
    assert "&lt;b&gt;Plus d’eau&lt;/b&gt;" in page and Card.objects.count() == 1
    long = heron.post(f"/w/{made.code}/write/", {"step": 1, "text": "a" * 2001})
    assert (
        long.status_code == 422
        and "celle-ci en a 2001" in long.content.decode()
        and "a" * 2001 in long.content.decode()
    )
    assert heron.post(f"/w/{made.code}/leave/").status_code == 200
    assert Participant.objects.get().left_at is not None


def test_a_workshop_runs_from_questions_to_its_public_report(led: tuple[Workshop, User], client: Client) -> None:
    made, _user = led
    reference = made.contribution.reference
    assert Client().get(f"/workshops/{reference}/").status_code == 404  # nobody hears of one in preparation
    press(client, made, "go", step=1)
    heron = join(made, "Héron")
    for text in ("Plus d’eau au 4e étage", "Plus d’eau au 4e étage à 18 h", "Qui prévient les sourds ?"):
        heron.post(f"/w/{made.code}/write/", {"step": 1, "text": text})
    press(client, made, "paper", on=1, text="=1+1\n\nUne carte en papier")
    dashboard = press(client, made, "go", step=2)
    assert "Doublons possibles" in dashboard
    alike = [card.pk for card in Card.objects.filter(text__startswith="Plus d’eau")]
    press(client, made, "group", on=2, cards=alike, name="Eau")
    assert set(Card.objects.filter(group__text="Eau").values_list("pk", flat=True)) == set(alike) and len(alike) == 2
    press(client, made, "go", step=3)
    group = Card.objects.get(text="Eau")
    heron.post(f"/w/{made.code}/dots/", {"step": 3, f"dots_{group.pk}": 2})
    assert "2 gommettes" in press(client, made, "close", on=3)
    press(client, made, "go", step=4)
    heron.post(f"/w/{made.code}/write/", {"step": 4, "text": "Comment garder de l’eau ?", "origin": group.pk})
    press(client, made, "go", step=6)
    powerful = Card.objects.get(text="Comment garder de l’eau ?")
    project = {"title": "Une réserve par immeuble", "carrier": "Syndics", "due_on": "2027-03-31"}
    wrong = client.post(f"/workshops/{reference}/lead/project/{powerful.pk}/", project | {"carrier": ""})
    assert wrong.status_code == 422 and "Indiquez le responsable du projet" in wrong.content.decode()
    client.post(f"/workshops/{reference}/lead/project/{powerful.pk}/", project)
    press(client, made, "end")
    press(client, made, "report", publish="on")
    report = Client().get(f"/workshops/{reference}/").content.decode()
    for words in ("Une réserve par immeuble", "Syndics", "31 mars 2027", "Comment garder de l’eau\u202f?", "Héron"):
        assert words in report
    assert "Après l’exercice" in Client().get(f"/t/{made.contribution.territory.slug}/workshops/").content.decode()
    rows = list(csv.DictReader(io.StringIO(Client().get(f"/workshops/{reference}/cards.csv").content.decode())))
    assert {row["text"] for row in rows} >= {"'=1+1", "Une carte en papier", "Eau"}


def test_only_the_facilitator_reaches_the_dashboard_and_the_files_before_the_end(led: tuple[Workshop, User]) -> None:
    made, user = led
    reference = made.contribution.reference
    workshop.go_to_step(workshop=made, user=user, number=1)
    stranger = Client()
    assert stranger.get(f"/workshops/{reference}/lead/").status_code == 302
    assert stranger.get(f"/workshops/{reference}/cards.json").status_code == 403
    stranger.force_login(accounts.user())
    assert stranger.get(f"/workshops/{reference}/lead/").status_code == 403
    assert stranger.post(f"/workshops/{reference}/lead/end/").status_code == 403
    other = accounts.user()
    workshop.hand_over(workshop=made, user=user, to=other)
    stranger.force_login(other)
    assert stranger.get(f"/workshops/{reference}/lead/").status_code == 200


@pytest.mark.parametrize(
    "chain",
    [
        *("innovation", "models", "scenario", "focus", "creative", "research"),
        # Every kind of step in these two is also in the first.
        *(pytest.param(chain, marks=pytest.mark.exhaustive) for chain in ("debrief", "free")),
    ],
)
def test_each_step_of_each_format_has_its_pages(chain: str, client: Client) -> None:
    made, user = workshops.workshop(chain)
    client.force_login(user)
    device: Client | None = None
    for step in list(made.steps.all()):
        begun = workshops.step_under_way(made, user, step.number)
        if step.is_writing:
            workshops.written(begun, "Une carte", "Une autre carte")
        device = device or join(made, "Gingko")
        for browser, address in (
            (client, f"/workshops/{made.contribution.reference}/lead/"),
            (device, f"/w/{made.code}/"),
            (device, f"/w/{made.code}/screen/"),
        ):
            page = browser.get(address)
            assert page.status_code == 200 and step.title in page.content.decode()
        paper = client.get(f"/workshops/{made.contribution.reference}/board-{step.number}.pdf")
        assert paper.content.startswith(b"%PDF")
    assert client.get(f"/workshops/{made.contribution.reference}/kit.pdf").content.startswith(b"%PDF")


@pytest.mark.parametrize("code", ["4TXY", "ABCD"])
def test_the_address_and_the_words_of_the_kit_can_be_copied(led: tuple[Workshop, User], client: Client, code) -> None:
    made, _user = led
    Workshop.objects.filter(pk=made.pk).update(code=code)
    text = readings.read_text(client.get(f"/workshops/{made.contribution.reference}/kit.pdf"))
    assert f"http://testserver/w/{code}/" in text
    assert "\u200b" not in text


def test_a_step_is_changed_and_taken_out_before_it_begins(led: tuple[Workshop, User], client: Client) -> None:
    made, _user = led
    address = f"/workshops/{made.contribution.reference}/lead/steps/5/"
    form_data = {"title": "Forces", "instruction": "", "help": "", "minutes": 10, "lanes": "Pour\nContre\n"}
    client.post(address, form_data)
    assert Step.objects.get(workshop=made, number=5).lanes == ["Pour", "Contre"]
    client.post(address, {"remove": ""})
    assert [(step.position, step.number) for step in made.steps.all()][3:] == [(4, 4), (5, 6), (6, 7)]
    assert "doit venir après" in press(client, made, "reorder", on=2, position=1)
    for position in range(5, 0, -1):
        press(client, made, "reorder", on=7, position=position)
    vote = {"title": "Vote", "minutes": 5, "dots": 3, "kept": 2, "sources": [7, 2]}
    client.post(address.replace("/5/", "/3/"), vote)
    step = made.steps.get(position=4)
    assert (step.dots, step.winner_count, step.source.number, step.other_sources) == (3, 2, 7, [2])


def test_no_step_of_a_format_borrows_the_instruction_of_another_kind() -> None:
    renamed = {
        (step.kind, str(step.title))
        for one in FORMATS.values()
        for step in one.steps
        if step.title and not step.instruction
    }
    assert {title for kind, title in renamed if kind in ("collect", "talk")} == {"Questions du terrain"}


def test_a_board_takes_a_fixed_number_of_queries(
    led: tuple[Workshop, User], django_assert_max_num_queries: DjangoAssertNumQueries
) -> None:
    made, user = led
    step = workshops.step_under_way(made, user, 1)
    device = join(made, "Héron")
    workshops.written(step, *(f"carte {number}" for number in range(30)))
    with django_assert_max_num_queries(14):
        device.get(f"/w/{made.code}/")
