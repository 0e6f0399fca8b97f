"""Lessons from earlier uses of a scenario appear wherever its next use is prepared or followed."""

import pytest
from django.test import Client
from django.urls import reverse

from boucle.after.lessons.enums import Stage
from boucle.before.plans.activation.actions import debriefs
from boucle.before.plans.models import Activation, Scenario
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.core import clock
from tests.factories import lessons, plans
from tests.factories import plan_active as plan_active_factories

pytestmark = pytest.mark.django_db


def used() -> tuple[Scenario, Activation]:
    """A scenario used once, with a debrief listing next steps, and activated again today."""
    row = plan_active_factories.scenario()
    before = plan_active_factories.ended(plan_active_factories.activation(row))
    result = {
        "expected": "Une heure",
        "happened": "Trois heures",
        "next": "Essayer la veille.",
        "held_on": clock.today(),
    }
    debriefs.save_debrief(activation=before, user=plans.manager(row.plan), **result)
    return row, plan_active_factories.activation(row)


def test_the_same_lessons_are_on_the_scenario_on_its_activation_and_on_its_board(client: Client) -> None:
    row, running = used()
    section = plans.section(row.plan)
    section = sections_actions.revise_section(
        section=section, user=plans.manager(row.plan), content={"text": "70 minutes."}
    )
    lesson = lessons.lesson(Stage.VERIFIED, row.plan.territory, section=section).contribution.reference
    client.force_login(plans.manager(row.plan))
    addresses = [
        reverse("plans:scenario", args=[row.plan.slug, row.pk]),
        reverse("plans:activate", args=[row.plan.slug, row.pk]),
        reverse("plans:board", args=[running.pk]),
    ]
    pages = [client.get(address, follow=True).content.decode() for address in addresses]
    assert [(lesson in page, "Essayer la veille." in page) for page in pages] == [(True, True)] * 3
