"""Scenario and activation pages for plan managers, staff and strangers."""

import re
from datetime import timedelta
from typing import Any
from uuid import uuid4

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from boucle.before.plans.activation import board
from boucle.before.plans.activation.actions import debriefs, injects
from boucle.before.plans.models import Activation, Debrief, Inject, Plan, Scenario
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.enums import TaskStatus
from tests import scenes
from tests.factories import accounts, contributions, plans
from tests.factories import plan_active as plan_active_factories
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db
LANE = re.compile(r'id="voie-\d+"[^>]*><header><h2>([^<]+)<')
WEIGHT = 50_000  # bytes, uncompressed


@scenes.scene
def row() -> Scenario:
    return plan_active_factories.scenario()


@scenes.scene
def activation() -> Activation:
    return plan_active_factories.activation()


def client_for(user: User | None = None) -> Client:
    client = Client(headers={"accept-language": "en"})
    if user is not None:
        client.force_login(user)
    return client


def manager_client(of: Plan | Scenario | Activation) -> Client:
    plan = of if isinstance(of, Plan) else of.plan if isinstance(of, Scenario) else of.scenario.plan
    return client_for(plans.manager(plan))


def staff(plan: Plan) -> User:
    return accounts.referent(plan.territory, rights=frozenset({Right.SEE, Right.OPERATE}))


def plan_url(name: str, *args: object) -> str:
    return reverse(f"plans:{name}", args=args)


def scenario_url(name: str, row: Scenario, *more: object) -> str:
    return plan_url(name, row.plan.slug, row.pk, *more)


def text(page: Any) -> str:
    return str(page.content.decode())


def test_a_scenario_is_written_by_page_with_the_measures_that_were_ticked() -> None:
    plan = plans.plan()
    measures = plan_active_factories.measured(plan)
    client = manager_client(plan)
    page = client.get(plan_url("scenario_new", plan.slug))
    assert all(measure.title in text(page) for measure in measures)
    key = page.context["form"]["form_key"].value()
    data = {"name": "Coupure", "hazard": "shedding", "measures": [measures[0].pk, measures[2].pk], "form_key": key}
    first, second = (client.post(plan_url("scenario_new", plan.slug), data) for _ in range(2))
    row = Scenario.objects.get()
    assert (first.status_code, second.url) == (302, scenario_url("scenario", row))  # type: ignore[attr-defined]  # a redirection
    assert set(row.measures.all()) == {measures[0], measures[2]}
    shown = text(client.get(scenario_url("scenario", row)))
    assert (measures[0].title in shown, measures[1].title in shown) == (True, False)


def test_a_scenario_without_a_name_preserves_the_ticked_measures() -> None:
    plan = plans.plan()
    measure = plan_active_factories.measured(plan)[1]
    page = manager_client(plan).post(plan_url("scenario_new", plan.slug), {"name": "", "measures": [measure.pk]})
    assert (page.status_code, "Enter the scenario name" in text(page)) == (422, True)
    assert re.search(rf'value="{measure.pk}" checked', text(page))


def test_a_stale_scenario_form_shows_an_error_and_preserves_the_input(row: Scenario) -> None:
    client = manager_client(row)
    held = [measure.pk for measure in row.measures.all()]
    client.post(scenario_url("scenario_change", row), {"name": "Crue", "measures": held, "seen": 1})
    page = client.post(scenario_url("scenario_change", row), {"name": "Autre", "measures": held, "seen": 1})
    assert (
        page.status_code,
        "This scenario has changed since you opened" in text(page),
        'value="Autre"' in text(page),
    ) == (
        422,
        True,
        True,
    )


PAGES = {
    "scenarios": lambda row: plan_url("scenarios", row.scenario.plan.slug),
    "scenario": lambda row: scenario_url("scenario", row.scenario),
    "board": lambda row: plan_url("board", row.pk),
    "debrief": lambda row: plan_url("debrief", row.pk),
    "debrief_empty": lambda row: plan_url("debrief_empty", row.pk),
}
STORED = {
    "scenario_new": lambda row: plan_url("scenario_new", row.scenario.plan.slug),
    "scenario_change": lambda row: scenario_url("scenario_change", row.scenario),
    "activate": lambda row: scenario_url("activate", row.scenario),
    "inject_new": lambda row: scenario_url("inject_new", row.scenario),
    "conduct": lambda row: plan_url("conduct", row.pk),
}


@pytest.mark.parametrize("name", [*PAGES, *STORED])
def test_each_page_opens_for_its_people_and_for_nobody_else(activation: Activation, name: str) -> None:
    row = activation
    plan = row.scenario.plan
    address = (PAGES | STORED)[name](row)
    may_staff = 200 if name in PAGES else 403
    people = (plans.manager(plan), staff(plan), accounts.stranger())
    assert [client_for(user).get(address, follow=True).status_code for user in people] == [200, may_staff, 403]
    assert client_for().get(address).status_code == (403 if name == "debrief" else 302)


def test_unknown_objects_return_404(activation: Activation) -> None:
    row = activation
    client = manager_client(row)
    other = plan_active_factories.scenario(plans.plan(user=plans.manager(row.scenario.plan)))
    addresses = [
        plan_url("scenarios", "nowhere"),
        plan_url("scenario", row.scenario.plan.slug, other.pk),
        plan_url("board", row.pk + 99),
        scenario_url("inject", row.scenario, 99),
    ]
    assert [client.get(address).status_code for address in addresses] == [404] * 4
    assert client.post(plan_url("play", row.pk, plan_active_factories.inject(other).pk)).status_code == 404


def post_released_form(row: Scenario, **data: Any) -> Any:
    """The scenario's own page is gone, and its fields are still accepted."""
    posted = {"nature": "exercise", "name": "Nuit noire", "end_review_on": clock.today(), "form_key": uuid4()}
    return manager_client(row).post(scenario_url("activate", row), posted | data)


def test_a_scenario_leads_to_the_page_that_starts_a_crisis(row: Scenario) -> None:
    client = manager_client(row)
    submit(client, client.get(scenario_url("activate", row), follow=True), nature="exercise")
    made_one = Activation.objects.get()
    assert (made_one.scenario, made_one.situation.nature) == (row, Nature.EXERCISE)


def test_the_released_form_sent_twice_leads_to_the_same_board(row: Scenario) -> None:
    key = uuid4()
    urls = {post_released_form(row, form_key=key).url for _ in range(2)}
    assert urls == {plan_url("board", Activation.objects.get().pk)}


@pytest.mark.parametrize(
    ("entered", "field"),
    [
        ({"nature": ""}, "nature"),
        ({"nature": "test"}, "nature"),
        ({"name": ""}, "name"),
        ({"end_review_on": "2020-01-01"}, "end_review_on"),
        ({"end_review_on": "le 3"}, "end_review_on"),
        ({"starts_at": "hier"}, "starts_at"),
        ({"starts_at": "2012-01-01T10:00"}, "__all__"),
    ],
)
def test_an_invalid_form_shows_errors_and_activates_nothing(row: Scenario, entered: dict[str, str], field: str) -> None:
    page = post_released_form(row, **entered)
    assert (page.status_code, list(page.context["form"].errors)) == (422, [field])
    assert not Situation.objects.exists()


def test_the_next_activation_shows_what_the_last_one_taught(row: Scenario) -> None:
    first = plan_active_factories.ended(plan_active_factories.activation(row))
    user = plans.manager(row.plan)
    debriefs.save_debrief(
        activation=first,
        user=user,
        held_on=clock.today(),
        expected="Une heure.",
        happened="Deux.",
        next="Essayer le **groupe** avant 16 h.",
    )
    section = plans.section(row.plan, title="Ordre d’appel")
    html = text(client_for(user).get(scenario_url("activate", row), follow=True))
    assert "Essayer le <strong>groupe</strong> avant 16 h." in html
    assert section.contribution.title in html
    assert len(re.findall(r'href="/tasks/[0-9a-f-]{36}/', html)) == 4


def test_the_board_groups_by_role_and_the_url_preserves_the_role(activation: Activation) -> None:
    row = activation
    client = client_for(staff(row.scenario.plan))
    everything = text(client.get(plan_url("board", row.pk)))
    assert LANE.findall(everything) == ["Réserve citoyenne", "Logistique", "Mairie"], "the late role comes first"
    one = text(client.get(plan_url("board", row.pk), {"role": "mairie"}))
    assert LANE.findall(one) == ["Mairie"]
    none = client.get(plan_url("board", row.pk), {"role": "<b>personne"})
    assert (none.status_code, "No role is called “&lt;b&gt;personne” here." in text(none)) == (200, True)


def test_the_board_shows_who_ticked_when_and_counts_it(activation: Activation) -> None:
    row = activation
    user = staff(row.scenario.plan)
    client = client_for(user)
    first = plan_active_factories.tasks(row)[0]
    page = client.post(
        reverse("tasks:move", args=[first.uid]), {"do": "finish", "next": plan_url("board", row.pk)}, follow=True
    )
    assert ("1 done out of 4" in text(page), str(user) in text(page)) == (True, True)


def test_a_finished_task_moves_to_its_own_tab_after_the_undo_period(
    activation: Activation, monkeypatch: pytest.MonkeyPatch
) -> None:
    client, url = manager_client(activation), plan_url("board", activation.pk)
    first, second, *_others = plan_active_factories.tasks(activation)
    tasks_actions.finish_task(task=first, by=plans.manager(activation.scenario.plan))
    assert read_main(client.get(url)).all("link", first.title)
    later = clock.now() + timedelta(minutes=11)
    monkeypatch.setattr(clock, "now", lambda: later)
    pages = [read_main(client.get(url, query)) for query in ({}, {"show": "finished"})]
    shown = [[task for task in (first, second) if page.all("link", task.title)] for page in pages]
    assert shown == [[second], [first]]


def test_the_readers_own_role_comes_first(activation: Activation) -> None:
    shown = board.build_board(activation.situation, plans.manager(activation.scenario.plan), is_staff=True)
    lanes = board.select_lanes(shown, {"Mairie"})
    assert [lane.role for lane in lanes] == ["Mairie", "Réserve citoyenne", "Logistique"]


def test_the_board_returns_only_its_live_fragment_to_a_script(activation: Activation) -> None:
    row = activation
    client = manager_client(row)
    part = text(client.get(plan_url("board", row.pk), headers={"HX-Request": "true"}))
    assert ("<html" in part, "Amener et essayer" in part, 'value="finish"' in part) == (False, True, True)


def test_the_owner_of_a_task_follows_the_board_and_ticks_only_theirs(activation: Activation) -> None:
    row = activation
    owner = accounts.stranger()
    task = plan_active_factories.tasks(row)[0]
    tasks_actions.assign_task(task=task, by=plans.manager(row.scenario.plan), to=owner)
    page = text(client_for(owner).get(plan_url("board", row.pk)))
    assert (page.count('value="finish"'), "Previous after-action reviews" in page) == (1, False)


def test_the_staff_of_a_place_that_shares_the_plan_ticks_too() -> None:
    neighbour = contributions.commune("Oullins")
    plan = plans.plan(shared_with=[neighbour])
    row = plan_active_factories.activation(plan_active_factories.scenario(plan))
    client = client_for(accounts.referent(neighbour))
    assert client.get(plan_url("board", row.pk)).status_code == 200
    task = plan_active_factories.tasks(row)[0]
    client.post(reverse("tasks:move", args=[task.uid]), {"do": "finish"})
    task.refresh_from_db()
    assert task.status == TaskStatus.DONE


def test_an_exercise_has_a_ribbon_and_a_real_use_does_not(row: Scenario) -> None:
    scenario = row
    exercise, real = (
        plan_active_factories.activation(scenario),
        plan_active_factories.activation(scenario, nature=Nature.REAL),
    )
    client = manager_client(scenario)
    for name in ("board", "end", "debrief", "debrief_empty"):
        assert ["ribbon" in text(client.get(plan_url(name, one.pk), follow=True)) for one in (exercise, real)] == [
            True,
            False,
        ]


def test_forty_tasks_are_read_in_as_many_queries_as_four() -> None:
    def asked(row: Activation) -> int:
        client = manager_client(row)
        client.get(plan_url("board", row.pk))
        with CaptureQueriesContext(connection) as captured:
            page = client.get(plan_url("board", row.pk))
        assert page.status_code == 200
        return len(captured)

    plan = plans.plan()
    few = plan_active_factories.activation(plan_active_factories.scenario(plan))
    measures = [one for _ in range(10) for one in plan_active_factories.measured(plan)]
    many = plan_active_factories.activation(plan_active_factories.scenario(plan, measures=measures))
    assert len(plan_active_factories.tasks(many)) == 40
    assert asked(many) == asked(few) <= 50  # 16 of them look for a real crisis beside the exercise


def test_the_board_of_four_tasks_is_light(activation: Activation) -> None:
    row = activation
    assert len(manager_client(row).get(plan_url("board", row.pk)).sent_content) < WEIGHT


def test_an_inject_is_written_changed_and_removed_by_page(row: Scenario) -> None:
    client = manager_client(row)
    data = {"minutes": 20, "title": "Un ascenseur est bloqué", "role": "Secours", "expected": "Appeler."}
    assert client.post(scenario_url("inject_new", row), data).status_code == 302
    one = Inject.objects.get()
    assert client.post(scenario_url("inject", row, one.pk), data | {"minutes": 25}).status_code == 302
    one.refresh_from_db()
    assert (one.minutes, one.title) == (25, "Un ascenseur est bloqué")
    refused = client.post(scenario_url("inject", row, one.pk), data | {"minutes": -1})
    assert (refused.status_code, list(refused.context["form"].errors)) == (422, ["minutes"])
    client.post(scenario_url("inject_remove", row, one.pk))
    assert not Inject.objects.exists()


def test_no_player_reads_an_inject_before_it_is_played(row: Scenario) -> None:
    scenario = row
    title = "La sirène ne marche plus"
    secret = plan_active_factories.inject(
        scenario, title=title, text="Elle est rouillée.", expected="Passer dans les rues."
    )
    row = plan_active_factories.activation(scenario)
    player = client_for(staff(scenario.plan))
    before = [
        plan_url("board", row.pk),
        scenario_url("scenario", scenario),
        plan_url("debrief", row.pk),
        plan_url("scenarios", scenario.plan.slug),
    ]
    assert [title in text(player.get(address, follow=True)) for address in before] == [False] * 4
    assert player.post(plan_url("play", row.pk, secret.pk)).status_code == 403
    manager_client(scenario).post(plan_url("play", row.pk, secret.pk))
    html = text(player.get(plan_url("board", row.pk)))
    assert (title in html, "Elle est rouillée." in html, "Passer dans les rues." in html) == (True, True, False)
    assert title in text(player.get(plan_url("board", row.pk), {"role": "logistique"}))
    assert title not in text(player.get(plan_url("board", row.pk), {"role": "Mairie"}))


def test_the_exercise_leader_sees_due_injects_and_records_observations(row: Scenario) -> None:
    scenario = row
    now, later = (
        plan_active_factories.inject(scenario, minutes=0, expected="Appeler."),
        plan_active_factories.inject(scenario, minutes=300),
    )
    row = plan_active_factories.activation(scenario)
    client = manager_client(row)
    cues = client.get(plan_url("conduct", row.pk)).context["cues"]
    assert [(cue.inject, cue.is_due) for cue in cues] == [(now, True), (later, False)]
    client.post(plan_url("play", row.pk, now.pk))
    client.post(plan_url("seen", row.pk, now.pk), {"seen": "Personne n’a décroché."})
    assert row.played.get().seen == "Personne n’a décroché."
    assert "Personne n’a décroché." in text(client.get(plan_url("debrief", row.pk), follow=True))
    assert client.post(plan_url("seen", row.pk, later.pk), {"seen": "Trop tôt."}).status_code == 404


def test_a_real_use_refuses_to_play_injects_with_a_reason(row: Scenario) -> None:
    scenario = row
    one = plan_active_factories.inject(scenario)
    row = plan_active_factories.activation(scenario, nature=Nature.REAL)
    page = manager_client(row).post(plan_url("play", row.pk, one.pk), follow=True)
    assert ("only played in an exercise" in text(page), row.played.count()) == (True, 0)


def test_the_end_lets_one_choose_task_by_task() -> None:
    row = plan_active_factories.activation(nature=Nature.REAL)
    client = manager_client(row)
    first, *others = plan_active_factories.tasks(row)
    assert client.post(plan_url("end", row.pk), {"dropped": [first.pk], "reason": ""}).url.endswith("/close/")
    page = client.post(plan_url("end", row.pk), {"dropped": [first.pk], "reason": "La route est coupée."})
    assert page.url == f"/room/{row.situation_id}/debrief/"
    assert [task.status for task in plan_active_factories.tasks(row)] == ["dropped", *["to_do" for _ in others]]


def test_a_task_that_somebody_ticked_meanwhile_does_not_stop_the_end(activation: Activation) -> None:
    row = activation
    first = plan_active_factories.tasks(row)[0]
    tasks_actions.finish_task(task=first, by=plans.manager(row.scenario.plan))
    everything = [task.pk for task in plan_active_factories.tasks(row)]
    assert (
        manager_client(row).post(plan_url("end", row.pk), {"dropped": everything, "reason": "Fini."}).status_code == 302
    )
    assert [task.status for task in plan_active_factories.tasks(row)] == ["done", "dropped", "dropped", "dropped"]


TEXT = {"format": "debrief", "people": 12, "expected": "Une heure.", "happened": "Deux heures.", "why": "", "next": ""}


def post_debrief(client: Client, row: Activation, **changes: Any) -> Any:
    url = client.get(plan_url("debrief_write", row.pk)).headers["Location"]
    return client.post(url, {**TEXT, "held_on": clock.today(), "seen": "", **changes})


def test_the_former_debrief_url_still_takes_the_form(activation: Activation) -> None:
    data = {**TEXT, "held_on": clock.today()}
    manager_client(activation).post(plan_url("debrief_write", activation.pk), data, follow=True)
    assert Debrief.objects.get().happened == "Deux heures."


def publish_debrief(client: Any, row: Activation) -> None:
    url = f"/room/{row.situation_id}/debrief/publish/"
    client.post(url, {"seen": client.get(url).context["seen"]})


@scenes.scene
def ended() -> Activation:
    return plan_active_factories.ended()


def test_a_debrief_is_for_the_staff_until_it_is_opened(ended: Activation) -> None:
    row = ended
    client = manager_client(row)
    assert post_debrief(client, row).status_code == 302
    assert [client_for(user).get(plan_url("debrief", row.pk)).status_code for user in (None, accounts.stranger())] == [
        403,
        403,
    ]
    publish_debrief(client, row)
    html = text(client_for().get(plan_url("debrief", row.pk)))
    assert ("Deux heures." in html, "12 people took part" in html, "ribbon" in html) == (True, True, True)


def test_the_public_debrief_reveals_no_names_or_injects(activation: Activation) -> None:
    row = activation
    keeper = plans.manager(row.scenario.plan)
    one = plan_active_factories.inject(row.scenario, title="La sirène ne marche plus")
    injects.play_inject(activation=row, inject=one, user=keeper, observation="Personne n’a bougé.")
    tasks_actions.finish_task(task=plan_active_factories.tasks(row)[0], by=keeper, evidence="Vu par Léa.")
    plan_active_factories.ended(row)
    post_debrief(manager_client(row), row)
    publish_debrief(manager_client(row), row)
    html = text(client_for().get(plan_url("debrief", row.pk)))
    output = (str(keeper), "Vu par Léa.", "La sirène", "Personne n’a bougé.")
    assert "Deux heures." in html and [words in html for words in output] == [False] * 4


@pytest.mark.parametrize(
    ("changes", "field"),
    [({"happened": ""}, "happened"), ({"people": -1}, "people"), ({"held_on": "2019-01-01"}, "__all__")],
)
def test_an_invalid_debrief_preserves_the_input(ended: Activation, changes: dict[str, Any], field: str) -> None:
    row = ended
    page = post_debrief(manager_client(row), row, **changes)
    assert (page.status_code, list(page.context["form"].errors), "Une heure." in text(page)) == (422, [field], True)


def test_concurrent_debrief_edits_show_a_conflict_and_preserve_the_input(ended: Activation) -> None:
    row = ended
    client = manager_client(row)
    assert [post_debrief(client, row).status_code for _ in range(2)] == [302, 302]
    page = post_debrief(client, row, happened="Trois heures.")
    assert (
        page.status_code,
        "This debrief has changed since you opened" in text(page),
        "Trois heures." in text(page),
    ) == (
        422,
        True,
        True,
    )
    assert Debrief.objects.get().happened == "Deux heures."


def test_after_the_end_the_close_of_the_situation_is_offered(ended: Activation) -> None:
    row = ended
    place = row.situation.territory
    address = reverse("moderation:situation_close", args=[place.slug, row.situation.slug])
    assert address in text(manager_client(row).get(plan_url("debrief", row.pk), follow=True))


def test_the_measures_of_a_section_leave_out_those_that_were_retired() -> None:
    from django.template.loader import render_to_string

    plan = plans.plan()
    first, *others = plan_active_factories.measured(plan)
    first.is_retired = True
    first.save()
    html = render_to_string("plans/active/measures.html", {"section": first.section})
    assert [one.title in html for one in (first, *others)] == [False, True, True, True]


def test_a_scenario_without_measures_can_be_activated_from_its_page() -> None:
    empty = plan_active_factories.scenario(measures=[])
    client, activate = manager_client(empty), scenario_url("activate", empty)
    assert f'href="{activate}"' in client.get(scenario_url("scenario", empty)).content.decode()
    assert client.get(activate, follow=True).status_code == 200
