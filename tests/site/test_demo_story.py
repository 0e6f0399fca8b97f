"""The demo tells one story, in one town, with one crisis under way."""

import pytest
from django.urls import reverse
from lxml import html

from boucle.after.lessons.debrief import queries as debrief_queries
from boucle.after.lessons.models import Lesson
from boucle.before.plans.sections.changes import list_changes
from boucle.demo import seed, tour
from boucle.demo.villeurbanne import context
from boucle.demo.villeurbanne.plan import get_flood_scenario
from boucle.during.crisis.alerts import evacuations
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries

pytestmark = pytest.mark.usefixtures("demo", "db")


def test_exactly_one_crisis_is_under_way_in_the_town() -> None:
    overlapping = territories_queries.match_overlapping(context.get_town().pk, "territory")
    running = Situation.objects.filter(overlapping, closed_at=None)
    assert [each.name for each in running] == ["Inondation à Villeurbanne"]


def test_the_load_shedding_is_closed_with_its_debrief_and_lessons_at_different_stages() -> None:
    past = Situation.objects.get(name__startswith="Délestages")
    lessons = Lesson.objects.filter(event=past)
    assert past.is_closed and debrief_queries.find_debrief(past).is_open
    assert len({lesson.stage for lesson in lessons}) == 5
    assert lessons.filter(is_error=True, contribution__state=State.PUBLISHED).count() == 1
    assert not Contribution.objects.filter(kind="initiative", situation=past, state=State.PUBLISHED).exists()


def test_an_alert_in_both_languages_covers_the_evacuation() -> None:
    town = context.get_town()
    [zone], alerts = evacuations.list_public_zones(town), alerts_queries.list_shown(town)
    assert evacuations.is_announced(zone, alerts)
    assert [[text["language"] for text in alert.texts] for alert in alerts] == [["fr", "en"]] * 3


def test_the_fiches_show_every_state_and_lie_in_the_town() -> None:
    town = context.get_town()
    fiches = Contribution.objects.filter(kind="initiative", territory=town)
    assert {fiche.state for fiche in fiches} == set(State)
    points = fiches.exclude(lat=None).values_list("lat", "lon")
    assert all(territories_queries.contains_point(town, *point) for point in points)


def test_every_account_has_the_published_password() -> None:
    assert all(user.check_password(seed.PASSWORD) for user in User.objects.all())


def open_stop(client, settings, number):
    settings.BOUCLE = {**settings.BOUCLE, "DEMO": True}
    return client.post(reverse("demo:try", args=[tour.STOPS[number].role]), {"stop": number}, follow=True)


def test_the_delphi_is_under_the_floods_banner_only_outside_the_tour(client, settings):
    page = open_stop(client, settings, "1")
    assert "évacuez" not in page.text
    settings.BOUCLE = {**settings.BOUCLE, "DEMO": False}
    assert "évacuez" in client.get(page.wsgi_request.get_full_path()).text


def test_the_lesson_opens_on_the_plan_before_and_after(client, settings):
    card = html.fromstring(open_stop(client, settings, "6").text).find_class("card")[0]
    assert ["boîte à code" in each.text_content() for each in card.iter("dd")] == [False, True]


def test_the_groups_table_is_filled_for_each_commune_that_joined(client, settings):
    rows = html.fromstring(open_stop(client, settings, "7").text).xpath("//tbody/tr")
    assert [all(cell.text_content().strip() for cell in row[:6]) for row in rows] == [True] * 4 + [False]
    assert "Pas commencé" not in rows[-1].text_content()


def test_the_plans_history_has_the_task_that_the_lesson_added():
    plan = get_flood_scenario().plan
    assert "Prendre la clé du gymnase dans la boîte à code" in [
        each.what for each in list_changes(plan, plan.created_at)
    ]


@pytest.mark.usefixtures("demo", "db")
def test_prepare_opens_with_what_to_do_even_during_the_flood(client):
    page = client.get("/t/villeurbanne/plans/", headers={"accept-language": "fr"}).text
    assert page.index("Que faire en cas de") < page.index('href="/plans/')
