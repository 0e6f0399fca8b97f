"""A legal duty is done when somebody confirms its date, never because the plan mentions it."""

from datetime import timedelta
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.urls import reverse

from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.law import coverage, deadlines
from boucle.before.plans.law.engine import Verdict
from boucle.foundation.core import clock
from boucle.foundation.situations.enums import Nature
from tests.factories import accounts, plan_active, plan_law, plans

pytestmark = pytest.mark.django_db


def list_done(plan):
    return [each.point.code for each in coverage.list_coverage(plan)[0].duties if each.is_done]


@pytest.mark.parametrize(
    ("code", "version", "points"),
    [
        ("pcs", plan_law.PCS[-1], ["living-transmitted", "living-council", "living-public", "alert-dicrim"]),
        ("pgui", plan_law.PGUI, ["communication-portal", "living-sharing"]),
    ],
)
def test_a_sentence_fulfils_no_duty_and_a_coordinators_past_date_does(client, code, version, points):
    plan = plan_law.plan_with_checklist(code=code, version=version)
    plan_law.tagged(plans.section(plan), *points, code=code)
    assert coverage.list_coverage(plan)[0].counts[Verdict.COVERED] == 0
    url = reverse("plans:law_duty", args=[plan.slug, code, points[0]])
    client.force_login(accounts.user())
    assert client.post(url, {"on": clock.today()}).status_code == 403
    client.force_login(plans.manager(plan))
    assert url in client.get(reverse("plans:law", args=[plan.slug])).text
    for day in ("", clock.today() + timedelta(days=1)):
        assert client.post(url, {"on": day}).context["form"].errors
    assert list_done(plan) == []
    client.post(url, {"on": clock.today()})
    assert list_done(plan) == points[:1]


def test_ending_an_exercise_records_it():
    plan = plan_law.plan_with_checklist()
    plan_active.ended(plan_active.activation(plan_active.scenario(plan)))
    assert list_done(plan) == ["living-exercised"]
    assert any(each.reading.done_on for each in deadlines.list_legal_deadlines(plan))


def test_a_real_activation_proposes_its_date_and_counts_once_confirmed(client):
    plan = plan_law.plan_with_checklist()
    activation = plan_active.ended(plan_active.activation(plan_active.scenario(plan), nature=Nature.REAL))
    assert list_done(plan) == [] and not any(each.reading.done_on for each in deadlines.list_legal_deadlines(plan))
    client.force_login(plans.manager(plan))
    url = reverse("plans:law_duty", args=[plan.slug, "pgui", "living-exercised"])
    client.post(url, {"on": client.get(url).context["form"]["on"].value()})
    assert list_done(plan) == ["living-exercised"] and plan.milestones.get().note == activation.situation.name


def test_an_upgrade_asks_to_confirm_only_the_dates_that_nobody_typed():
    plan = plan_active.ended().plan
    typed = plan_law.fact(plan, MilestoneType.EXERCISED, clock.today() - timedelta(days=1), "Exercice Seveso")
    plan.milestones.update(is_confirmed=True)
    migration = import_module("boucle.before.plans.migrations.0019_unconfirmed_exercises")
    migration.unconfirm(apps, SimpleNamespace(connection=connection))
    assert plan.milestones.count() == 2 and plan.milestones.get(is_confirmed=True) == typed
