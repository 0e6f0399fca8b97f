"""A panel drawn by lot: asked for on the page, drawn by a worker, once."""

import threading
from datetime import timedelta
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import IntegrityError, connection, transaction
from django.http import HttpResponse
from django.test import Client
from django.test.utils import CaptureQueriesContext

from boucle.foundation.core import background, clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.rules import ForbiddenError
from boucle.together.consultations.draw import actions as draw_actions
from boucle.together.consultations.draw import files as draw_files
from boucle.together.consultations.enums import Access, DrawState
from boucle.together.consultations.models import Consultation, Draw
from tests import scenes
from tests.factories import accounts
from tests.factories import consultations as consultations_factories
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

pytestmark = pytest.mark.django_db

POOL = "id;name;email;age\n" + "\n".join(
    f"p{number};Personne {number};p{number}@exemple.fr;{'jeune' if number % 2 else 'âgé'}" for number in range(12)
)
QUOTAS = "category,value,min,max\nage,jeune,2,2\nage,âgé,2,2\n"
CROSSED = "category,value,min,max\nage,jeune,2,2\nage,âgé,2,2\nlieu,nord,4,4\nlieu,sud,0,0\n"
SPLIT = "id;age;lieu\n" + "\n".join(
    f"p{n};{'jeune' if n % 2 else 'âgé'};{'nord' if n % 2 else 'sud'}" for n in range(12)
)


def files(pool: str = POOL, quotas: str = QUOTAS) -> dict[str, SimpleUploadedFile]:
    return {
        "pool": SimpleUploadedFile("pool.csv", pool.encode()),
        "quotas": SimpleUploadedFile("q.csv", quotas.encode()),
    }


def request_draw(client: Client, row: Consultation, seed: int = 2027, **given: Any) -> str:
    """Request a draw and return its URL."""
    answer = client.post(consultation_url(row, "panel_draw"), {"seed": str(seed), **files(**given)})
    assert answer.status_code == 302
    return str(answer["Location"])


def asked(row: Consultation, seed: int = 2027, **given: Any) -> Draw:
    request_draw(client_for(consultations_factories.facilitator(row)), row, seed, **given)
    return Draw.objects.latest("pk")


def draw(client: Client, row: Consultation, seed: int = 2027) -> HttpResponse:
    page = request_draw(client, row, seed)
    draw_actions.run_pending_draws()
    answer = client.get(page)
    assert isinstance(answer, HttpResponse)
    return answer


def panel_row() -> Consultation:
    return consultations_factories.consultation(access=Access.PANEL)


@scenes.scene
def row() -> Consultation:
    return panel_row()


def test_the_page_responds_at_once_a_worker_draws_and_the_list_invites(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    page = request_draw(client, row)
    waiting = client.get(page).content.decode()
    assert "The draw is under way" in waiting and 'http-equiv="refresh"' in waiting and "waiting" in waiting
    assert draw_actions.run_pending_draws() == 1
    done = client.get(page)
    result = done.context["draw"]
    assert len(result.found.panel) == 4
    assert [(seat.quota.value, seat.drawn) for seat in result.seats] == [("jeune", 2), ("âgé", 2)]
    assert result.probabilities[0][1] == pytest.approx(1 / 3)
    assert "with the seed 2027" in done.content.decode()
    client.post(consultation_url(row, "panel_list"), {"text": result.people, "go": "1"})
    assert row.panel.count() == 4
    assert row.panel.exclude(contact__email="").count() == 4


def test_the_same_draw_asked_for_again_is_the_first_one_and_computes_nothing(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    first = request_draw(client, row)
    assert draw_actions.run_pending_draws() == 1
    assert request_draw(client, row) == first
    assert draw_actions.run_pending_draws() == 0
    assert Draw.objects.count() == 1
    assert request_draw(client, row, seed=2028) != first
    assert request_draw(client, row, quotas=QUOTAS.replace("2,2", "3,3")) != first
    assert request_draw(client, panel_row_of(row), 2027) != first


def panel_row_of(row: Consultation) -> Consultation:
    """Another consultation of the same facilitator."""
    return consultations_factories.consultation(
        access=Access.PANEL, territory=row.contribution.territory, user=consultations_factories.facilitator(row)
    )


@pytest.mark.parametrize("names", ["id name email group", "id nom courriel groupe", "id Nom Courriel Groupe"])
def test_names_and_addresses_are_found_under_the_usual_column_headings(names: str) -> None:
    cells = dict(zip(names.split(), ("p1", "Anne", "anne@exemple.fr", "Soin"), strict=True))
    assert draw_files.extract_contact(cells) == ["Anne", "anne@exemple.fr", "Soin"]


def test_another_seed_draws_others(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    assert len({draw(client, row, seed).context["draw"].people for seed in range(5)}) > 1


def test_infeasible_quotas_are_reported_with_the_smallest_change(in_english: None) -> None:
    row = panel_row()
    one = asked(row, pool=SPLIT, quotas=CROSSED)
    draw_actions.run_pending_draws()
    one.refresh_from_db()
    assert (one.state, one.people, one.pool) == (DrawState.IMPOSSIBLE, {}, {})
    page = (
        client_for(consultations_factories.facilitator(row))
        .get(consultation_url(row, "panel_drawn", one.pk))
        .content.decode()
    )
    assert "No panel can be drawn" in page and "The smallest change after which one does" in page


def test_a_pool_is_erased_once_it_was_drawn_from_and_the_names_of_the_drawn_a_week_later(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    page = request_draw(client, row)
    draw_actions.run_pending_draws()
    one = Draw.objects.get()
    assert one.pool == {}
    assert set(one.people) == set(one.found["panel"])
    with clock.freeze(clock.now() + timedelta(days=6)):
        assert registry.PERIODIC_TASKS["names of draws"].run() == 0
    with clock.freeze(clock.now() + timedelta(days=8)):
        assert registry.PERIODIC_TASKS["names of draws"].run() == 1
    assert Draw.objects.get().people == {}
    assert "have been erased" in client.get(page).content.decode()
    assert request_draw(client, row) == page
    assert set(Draw.objects.get().people) == set(one.found["panel"])


def test_a_draw_whose_worker_was_stopped_is_taken_up_again(row: Consultation) -> None:
    one = asked(row)
    taken = draw_actions.claim_draw()
    assert taken == one
    assert draw_actions.claim_draw() is None
    with clock.freeze(clock.now() + timedelta(seconds=50)):
        draw_actions.renew_lease(one)
        assert draw_actions.run_pending_draws() == 0
    with clock.freeze(clock.now() + timedelta(seconds=90)):
        assert draw_actions.run_pending_draws() == 0
    with clock.freeze(clock.now() + timedelta(seconds=120)):
        assert draw_actions.run_pending_draws() == 1
    assert Draw.objects.get().state == DrawState.DONE


def test_a_worker_that_was_thought_to_be_lost_changes_nothing_when_it_comes_back(row: Consultation) -> None:
    asked(row)
    lost = draw_actions.claim_draw()
    assert lost is not None
    found = draw_files.run_sortition(lost)
    with clock.freeze(clock.now() + timedelta(minutes=5)):
        draw_actions.run_pending_draws()
    finished = Draw.objects.get().finished_at
    with clock.freeze(clock.now() + timedelta(minutes=6)):
        draw_actions.finish_draw(draw=lost, drawn_panel=found)
    assert Draw.objects.get().finished_at == finished


def test_a_draw_that_breaks_is_tried_again_and_the_worker_goes_on(monkeypatch: pytest.MonkeyPatch) -> None:
    asked(panel_row())

    def fail(_draw: object) -> None:
        raise ValueError("broken")

    with monkeypatch.context() as patched:
        patched.setattr(draw_files, "run_sortition", fail)
        assert draw_actions.run_pending_draws() == 1
    assert Draw.objects.get().state == DrawState.RUNNING
    with clock.freeze(clock.now() + timedelta(minutes=2)):
        assert draw_actions.run_pending_draws() == 1
    assert Draw.objects.get().state == DrawState.DONE


@pytest.mark.django_db(transaction=True)
def test_the_worker_starts_a_draw_on_a_thread() -> None:
    asked(panel_row())
    turn = registry.PERIODIC_TASKS["draws"]
    assert turn.run() == 1
    background.join_all()
    assert Draw.objects.get().state == DrawState.DONE
    assert turn.run() == 0


@pytest.mark.django_db(transaction=True)
def test_two_workers_never_take_the_same_draw() -> None:
    row = panel_row()
    for seed in range(3):
        asked(row, seed)
    taken: list[int] = []

    def take() -> None:
        try:
            while (one := draw_actions.claim_draw()) is not None:
                taken.append(one.pk)
        finally:
            connection.close()

    workers = [threading.Thread(target=take) for _ in range(2)]
    for worker in workers:
        worker.start()
    for worker in workers:
        worker.join(60)
    assert sorted(taken) == sorted(Draw.objects.values_list("pk", flat=True))


def test_the_polling_page_is_redirected_to_the_result(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    page = request_draw(client, row)
    waiting = client.get(page, headers={"HX-Request": "true"})
    assert "HX-Redirect" not in waiting and "<html" not in waiting.content.decode()
    draw_actions.run_pending_draws()
    assert client.get(page, headers={"HX-Request": "true"})["HX-Redirect"] == page


def test_without_a_worker_the_page_shows_a_notice_after_a_while(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    page = request_draw(client, row)
    assert "no worker seems to be running" not in client.get(page).content.decode()
    Draw.objects.update(asked_at=clock.now() - timedelta(minutes=3))
    assert "no worker seems to be running" in client.get(page).content.decode()


def test_draws_are_listed_with_their_state_in_constant_queries(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    counts = []
    for seed in (1, 2, 3):
        draw(client, row, seed)
        with CaptureQueriesContext(connection) as queries:
            page = client.get(consultation_url(row, "panel_draw")).content.decode()
        counts.append(len(queries))
    assert counts[1] == counts[2]
    assert page.count("4 people among 12, seed") == 3


def test_a_stranger_asks_for_no_draw_and_sees_none(row: Consultation) -> None:
    one = asked(row)
    read = draw_files.parse_draw_files(*(file.file for file in files().values()), size=None)
    with pytest.raises(ForbiddenError):
        draw_actions.queue_draw(consultation=row, user=accounts.stranger(), files=read, seed=1)
    assert client_for(accounts.stranger()).get(consultation_url(row, "panel_drawn", one.pk)).status_code == 403
    other = panel_row()
    assert (
        client_for(consultations_factories.facilitator(other))
        .get(consultation_url(other, "panel_drawn", one.pk))
        .status_code
        == 404
    )


@pytest.mark.parametrize(
    "changed",
    [{}, {"digest": "autre", "state": "perdu"}, {"digest": "autre", "state": DrawState.DONE, "finished_at": None}],
)
def test_the_database_rejects_an_invalid_draw(changed: dict[str, Any]) -> None:
    one = asked(panel_row())
    one.pk = None
    for name, value in changed.items():
        setattr(one, name, value)
    with pytest.raises(IntegrityError), transaction.atomic():
        one.save(force_insert=True)


@pytest.mark.parametrize(
    ("pool", "quotas", "sentence"),
    [
        ("nom;age\nA;jeune\n", QUOTAS, "“pool.csv”: the column “id” is missing from the first line."),
        (POOL, "a,b\n1,2\n", "“quotas.csv”: the column “category” is missing from the first line."),
        ("rien", QUOTAS, "Only one column can be seen in this file."),
        (POOL, QUOTAS.replace("2,2", "20,20"), ""),
    ],
)
def test_files_that_draw_nobody_are_refused(pool: str, quotas: str, sentence: str) -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    answer = client_for(consultations_factories.facilitator(row)).post(
        consultation_url(row, "panel_draw"), {"seed": "1", **files(pool, quotas)}
    )
    assert answer.status_code == 422
    assert sentence in answer.content.decode()
    assert answer.context["form"].non_field_errors()
    assert Draw.objects.count() == 0
