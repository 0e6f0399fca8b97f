"""A standing duty, such as keeping the log, is shown to its role's holder and is never a task."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.test import Client
from django.urls import reverse

from boucle.after.lessons.debrief import shortfalls
from boucle.before.plans.activation import board, charts
from boucle.before.plans.activation.actions import activations, call_out
from boucle.before.plans.cards import engine
from boucle.before.plans.models import Card, Measure
from boucle.before.town.records.actions import editing
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.workspace.actions.start import start_scenario
from boucle.foundation.core import clock
from boucle.foundation.situations.enums import Nature
from boucle.foundation.tasks import actions as tasks_actions
from tests import scenes
from tests.before.plans.interview_helpers import draft_plan
from tests.factories import plan_entries, plan_pages
from tests.roles import read_main

pytestmark = pytest.mark.django_db
LOG = "Tenir la main courante : appels, décisions, heures"


@scenes.scene
def village():
    return draft_plan("FR")


def start_flood(plan):
    scenario = plan.scenarios.get(hazard="flood")
    return start_scenario(
        scenario=scenario, user=plan.created_by, nature=Nature.EXERCISE, name="Crue", end_review_on=clock.today()
    )


def set_steps(plan, role, steps):
    card = Card.objects.get(role=role)
    return editing.update_entry(
        entry_set=plan_entries.find_set(card), entry=card, user=plan.created_by, fields={"steps": steps}
    )


@pytest.mark.parametrize(
    ("step", "minutes", "moment"),
    [
        ("Agir", None, ""),
        ("Agir (0 min)", 0, ""),
        ("Agir (2 h)", 120, ""),
        ("Agir (1 h 05)", 65, ""),
        ("Agir (En continu)", None, "En continu"),
    ],
)
def test_a_step_reads_back_as_it_was_written(step, minutes, moment):
    assert engine.parse_step(step) == {"title": "Agir", "detail": "", "minutes": minutes, "moment": moment}
    assert engine.format_step("Agir", minutes, moment) == step


def test_keeping_the_log_is_on_the_role_card_and_is_neither_a_task_nor_a_miss(village):
    situation, user = start_flood(village).situation, village.created_by
    room = crisis_actions.get_or_create_room(situation)
    assert not situation.tasks.filter(due_at=None).exists()
    assert LOG not in [each.title for each in shortfalls.list_shortfalls(room)]
    client, url = plan_pages.client_for(user), reverse("crisis:board", args=[room.pk])
    checklist = read_main(client.get(url)).get("region", "Mes rôles").text  # the coordinator holds every vacant role
    assert "Signaler les moyens qui manquent" in checklist and LOG in checklist
    crisis_actions.take_seat(room=room, user=user, role="secrétariat")
    assert "Signaler les moyens qui manquent" not in client.get(url).text
    card = read_main(client.get(url)).get("region", "Mon rôle : Secrétariat")
    assert [each.text for each in card.all("listitem")] == [
        LOG,
        "Conserver les arrêtés, les bons de commande et les factures",
    ]


def test_a_role_with_only_standing_duties_is_called_out_and_reads_them_without_an_account(village):
    Measure.objects.filter(role="Maire").exclude(minutes=None).delete()
    recipient = start_flood(village).recipients.get(contact__name="Anne Roy")
    assert recipient.roles == ["Maire", "Soutien à la population"]
    card = read_main(Client().get(call_out.build_answer_path(recipient))).get("region", "Mes rôles")
    assert [each.text for each in card.all("listitem") if each.text.endswith("Maire")] == [
        "Décider s’il faut mettre à l’abri ou évacuer Maire",
        "Signer les arrêtés et les réquisitions nécessaires Maire",
        "Diriger les opérations jusqu’à la levée du dispositif Maire",
    ]


def test_staff_mark_and_unmark_a_step(village):
    set_steps(village, "Secrétariat", [LOG, "Répondre au téléphone (en continu)"])
    tasks = start_flood(village).situation.tasks.filter(role="Secrétariat")
    assert [task.title for task in tasks] == [LOG]


def test_the_migration_marks_model_steps_and_leaves_reworded_ones(village):
    own = "Signer les arrêtés du jour"
    card = set_steps(village, "Maire", [own, "Décider de la levée du dispositif", LOG])
    migration = import_module("boucle.before.plans.migrations.0024_standing_duties")
    migration.mark(apps, SimpleNamespace(connection=connection))
    card.refresh_from_db()
    directing = "Diriger les opérations jusqu’à la levée du dispositif"
    assert card.steps == [own, f"{directing} (en continu)", f"{LOG} (en continu)"]
    measures = village.scenarios.get(hazard="flood").measures.filter(card=card)
    assert [(each.title, each.is_standing) for each in measures] == [(own, False), (directing, True), (LOG, True)]


def test_the_debrief_counts_dropped_tasks_and_names_who_never_answered(village):
    activation, user = start_flood(village), village.created_by
    tasks = list(activation.situation.tasks.all())
    for task in tasks[:3]:
        tasks_actions.finish_task(task=task, by=user)
    activations.end_activation(activation=activation, user=user, dropped=[each.pk for each in tasks], reason="Fin")
    activation.refresh_from_db()
    figure = charts.build_outcome_chart(board.compute_stats(activation))
    assert figure.headline.endswith(f"3 sur {len(tasks)}")
    assert min(row.parts[0] for row in figure.picture.rows) == 0
    assert {round(sum(row.parts), 6) for row in figure.picture.rows} == {1}
    first = shortfalls.list_shortfalls(crisis_actions.get_or_create_room(activation.situation))[0]
    assert (first.status, "Maire" in first.role) == ("sans réponse à la convocation", True)
