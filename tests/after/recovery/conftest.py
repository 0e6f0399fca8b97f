import pytest
from django.urls import reverse

from boucle.before.town.enums import Content
from boucle.during.cases.actions import reports
from tests import scenes
from tests.during.crisis.people import town
from tests.factories import plan_entries, plans
from tests.factories import recovery as factory
from tests.factories.lesson_pages import client_for


@scenes.scene
def crew():
    made = town.build()
    section = plan_entries.section(Content.RETURN, plans.plan(made.room.situation.territory))
    plan_entries.entry(section, title="Nettoyer les voies", delay="Sous une semaine")
    town.evacuate(made)
    family = town.check_in(made, "Famille Exemple", 5, "0472000001")
    reports.record(case=family, report=reports.Report(source="staff", is_displaced=True))
    return made


@scenes.scene
def recovery(crew):
    return factory.start(crew.room.situation, crew.mayor, ("flood", "hail"))


@pytest.fixture
def mayor(crew):
    return client_for(crew.mayor)


@pytest.fixture
def url(recovery):
    return lambda route, *args: reverse(f"recovery:{route}", args=[recovery.pk, *args])
