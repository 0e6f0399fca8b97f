"""Every way to start a crisis leads to one page and one action, which bring what the hazard needs."""

from datetime import timedelta
from types import SimpleNamespace
from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.plans.models import Activation
from boucle.before.town.enums import Content
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Invitation
from boucle.foundation.core import clock
from boucle.foundation.messages import jobs
from boucle.foundation.situations.models import Situation
from tests.factories import accounts, contributions, plan_active, plan_entries, plans, situations
from tests.html_forms import submit

pytestmark = pytest.mark.django_db
LOCKDOWN = "confinement-sanitaire"


@pytest.fixture
def town():
    situations.loaded()
    plan = plans.plan()
    client = Client()
    client.force_login(plans.manager(plan))
    place = plan.territory
    deputy = accounts.referent(place, rights=frozenset({Right.SEE, Right.OPERATE}))
    url = reverse("crisis:start", args=[place.slug])
    return SimpleNamespace(plan=plan, place=place, client=client, deputy=deputy, url=url)


def post_template(town, **fields):
    """The released page of templates is gone, and its fields are still accepted."""
    posted = {"name": "Confinement", "nature": "real", "themes": "manger", "decision_hours": 24, "review_days": 9}
    posted |= {"end_review_on": clock.today() + timedelta(days=3), "form_key": uuid4()}
    url = reverse("moderation:situation_new", args=[town.place.slug], query={"template": LOCKDOWN})
    return town.client.post(url, posted | fields)


def test_a_lockdown_brings_tasks_call_out_themes_and_referents(town, mailoutbox, django_capture_on_commit_callbacks):
    scenario = plan_active.scenario(town.plan, hazard="health")
    cook = accounts.referent(town.place, contributions.theme("manger"))
    accounts.referent(town.place, contributions.theme("animaux"))  # not a theme of a lockdown
    former = reverse("moderation:situation_new", args=[town.place.slug], query={"template": LOCKDOWN})
    with django_capture_on_commit_callbacks(execute=True):
        submit(town.client, town.client.get(former, follow=True), nature="real", guests="rose@example.org ; se soigner")
    jobs.send_all_due()
    crisis = Situation.objects.get()
    assert (crisis.activation.scenario, crisis.tasks.count(), crisis.themes.count()) == (scenario, 4, 8)
    assert crisis.end_review_on == clock.today() + timedelta(days=45)
    assert Invitation.objects.get().theme.slug == "soins"
    assert sorted(each.to[0] for each in mailoutbox) == sorted([town.deputy.email, cook.email, "rose@example.org"])
    town.place.refresh_from_db()
    assert {"directory", "mutual_aid"} <= set(town.place.tools.split())


def test_a_hazard_without_a_scenario_gets_the_steps_of_the_action_cards(town):
    cards = plan_entries.section(Content.CARDS, of=town.plan)
    plan_entries.entry(cards, title="Déclencher", role="Maire", steps=["Ouvrir le poste de commandement."])
    submit(town.client, town.url, nature="real", event=LOCKDOWN)
    assert list(Situation.objects.get().tasks.values_list("role", flat=True)) == ["Maire"]


def test_a_planned_event_calls_nobody_in(town):
    tomorrow = (clock.now() + timedelta(days=1)).strftime("%Y-%m-%dT10:00")
    submit(town.client, town.url, nature="planned", event="other", starts_at=tomorrow)
    assert not Activation.objects.get().recipients.exclude(call_at=None).exists()


def test_the_plan_joins_a_crisis_that_began_without_it(town, mailoutbox):
    submit(town.client, town.url, nature="real", event=LOCKDOWN)
    called = set(Activation.objects.get().recipients.values_list("pk", flat=True))
    scenario = plan_active.scenario(town.plan, hazard="health")
    with clock.freeze(later := clock.now() + timedelta(days=2)):
        former = town.client.get(reverse("plans:activate", args=[town.plan.slug, scenario.pk]), follow=True)
        question = submit(town.client, former, nature="real")
        answers = {submit(town.client, question, "y ajouter les actions du plan").url for _ in range(2)}
        jobs.send_all_due()
    crisis = Situation.objects.get()
    assert answers == {reverse("crisis:board", args=[crisis.pk])}
    assert (crisis.activation.scenario, crisis.tasks.count()) == (scenario, 4)
    assert not crisis.tasks.filter(due_at__lt=later - timedelta(days=1)).exists()
    assert set(crisis.activation.recipients.values_list("pk", flat=True)) == called
    assert plan_active.MEASURES[0][0] in [each for each in mailoutbox if each.to == [town.deputy.email]][-1].body


def test_the_released_form_of_templates_goes_the_same_way(town):
    plan_active.scenario(town.plan, hazard="health")
    assert post_template(town, banner="Restez chez vous.").status_code == 302
    crisis = Situation.objects.get()
    assert (crisis.banner, crisis.decision_hours, crisis.tasks.count()) == ("Restez chez vous.", 24, 4)
    assert crisis.activation.recipients.filter(user=town.deputy).exists()


@pytest.mark.parametrize(
    ("field", "value"),
    [("name", ""), ("themes", []), ("decision_hours", "0"), ("end_review_on", "2020-01-01"), ("nature", "rumeur")],
)
def test_the_released_form_of_templates_reports_an_error_and_keeps_the_input(town, field, value):
    answer = post_template(town, banner="Texte bien à moi", **{field: value})
    assert (answer.status_code, list(answer.context["form"].errors)) == (422, [field])
    assert "Texte bien à moi" in answer.text
    assert not Situation.objects.exists()


@pytest.mark.parametrize("guests", ["pas une adresse", "a@bron.example ; Rien"])
def test_a_mistyped_referent_starts_nothing(town, guests):
    answer = submit(town.client, town.url, nature="real", event=LOCKDOWN, guests=guests)
    assert (answer.status_code, list(answer.context["form"].errors)) == (422, ["guests"])
