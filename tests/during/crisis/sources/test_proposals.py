"""A level or threshold named in a plan notifies the person on call, who decides."""

from datetime import datetime, timedelta

import pytest
from django.db import IntegrityError
from django.test import Client
from django.urls import reverse

from boucle.before.plans.models import Activation, Scenario, Trigger
from boucle.before.town.enums import Content
from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import Proposal, Source
from boucle.during.crisis.open_items import queries as open_items
from boucle.during.crisis.open_items.actions import escalation
from boucle.during.crisis.sources.engine import awareness
from boucle.during.crisis.sources.proposals import actions
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import OpenItem
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.enums import Nature
from boucle.foundation.sms import jobs as sms_jobs
from tests.factories import accounts, plan_active, plan_entries, plans, sources
from tests.factories.official import STATION, HubEau, Vigicrues, poll
from tests.factories.web import Reply, Web

pytestmark = pytest.mark.django_db


@pytest.fixture
def scenario(server: Web, client: Client, morning: datetime) -> Scenario:
    made = plan_active.scenario(name="Crue du Rhône")
    client.force_login(plans.manager(made.plan))
    return made


@pytest.fixture
def river(scenario: Scenario, server: Web, client: Client) -> Vigicrues:
    client.post(reverse("crisis:enable_preset", args=[scenario.plan.territory.slug]), {"preset": "vigicrues"})
    assert client.post(get_url(scenario), {"do": "warning", "phenomenon": "flood", "level": "3"}).status_code == 302
    return Vigicrues(server)


def get_url(scenario: Scenario) -> str:
    return reverse("crisis:triggers", args=[scenario.plan.slug, scenario.pk])


def list_items() -> list[OpenItem]:
    return [item for group in open_items.list_open_items(kind="proposal") for item in group.items]


def set_level(river: Vigicrues, level: int) -> list[OpenItem]:
    river.levels["RS1"] = level
    poll()
    return list_items()


def decline(client: Client, scenario: Scenario, latest_seen: int | None = None) -> int:
    data = {"do": "decline", "reason": "La digue tient", "latest_seen": latest_seen or Proposal.objects.latest("pk").pk}
    return client.post(get_url(scenario), data).status_code


def list_notified() -> set[int]:
    escalation.escalate_items()
    return set(OutgoingEmail.objects.filter(template=Template.OPEN_ITEMS).values_list("user", flat=True))


def test_a_level_notifies_the_person_on_call_then_everybody(
    scenario: Scenario, river: Vigicrues, client: Client
) -> None:
    manager, referent = plans.manager(scenario.plan), accounts.referent(scenario.plan.territory)
    assert set_level(river, 2) == []
    set_level(river, 3)
    [item] = set_level(river, 3)
    assert item.is_urgent and "Vigilance orange crues" in item.status and "Crue du Rhône" in item.title
    assert manager.pk in list_notified() and referent.pk not in list_notified()
    assert reverse("plans:activate", args=[scenario.plan.slug, scenario.pk]) in client.get(item.url).text
    with clock.freeze(clock.now() + timedelta(minutes=11)):
        assert referent.pk in list_notified()
    assert not Activation.objects.exists()


def test_the_duty_officer_of_the_plan_gets_one_sms(scenario: Scenario, river: Vigicrues, gateway) -> None:
    directory = plan_entries.section(Content.DIRECTORY, of=scenario.plan)
    for rank, periods in enumerate(("", "01/01/2020 - 02/01/2020", "01/01/2020 - 01/01/2090"), 1):
        plan_entries.entry(directory, ContactDetails(phone=f"063998000{rank}"), rank=rank, on_call=periods)
    User.objects.filter(pk=plans.manager(scenario.plan).pk).update(phone="06 39 98 00 09")
    set_level(river, 3)
    set_level(river, 3)
    list_notified()
    sms_jobs.send_all_due()
    [(number, text), (_coordinator, urgent)] = sorted(gateway.sent)
    assert number == "+33639980003" and "06 39 98 00 09" in text
    assert all("Crue du Rhone" in each and "Vigilance orange" in each for each in (text, urgent))


def test_only_a_real_activation_settles_a_proposal(scenario: Scenario, river: Vigicrues, client: Client) -> None:
    set_level(river, 3)
    plan_active.activation(scenario)
    assert len(list_items()) == 1
    plan_active.activation(scenario, nature=Nature.REAL)
    assert set_level(river, 4) == []
    assert "Scénario activé" in client.get(get_url(scenario)).text


def test_a_declined_scenario_is_proposed_again_only_if_things_get_worse(
    scenario: Scenario, river: Vigicrues, client: Client
) -> None:
    set_level(river, 3)
    assert decline(client, scenario) == 302
    assert set_level(river, 3) == []
    assert "La digue tient" in client.get(get_url(scenario)).text
    for _time in range(2):
        assert len(set_level(river, 4)) == 1
        decline(client, scenario)
        assert set_level(river, 3) == []


def test_a_refusal_does_not_cover_a_warning_that_was_not_seen(
    scenario: Scenario, river: Vigicrues, client: Client
) -> None:
    set_level(river, 3)
    seen = Proposal.objects.get().pk
    set_level(river, 4)
    assert decline(client, scenario, seen) == 422
    assert len(list_items()) == 1


def test_an_episode_ends_an_hour_after_its_warning(scenario: Scenario, river: Vigicrues) -> None:
    for level in (3, 1, 3, 1):
        [item] = set_level(river, level)
        assert item.is_urgent == (level == 3)
    with clock.freeze(clock.now() + timedelta(hours=1)):
        actions.evaluate_triggers()
        assert [item.is_urgent for item in list_items()] == [False] and not list_notified()
        assert [item.is_urgent for item in set_level(river, 3)] == [True]


@pytest.mark.parametrize(
    ("phenomenon", "event", "kind", "count"),
    [
        ("rain", "Warning", "13; rain-flood", 1),
        ("wind", "Warning", "10; Rain", 0),
        ("snow", "Neige", "", 1),
        ("", "Fuite", "", 1),
    ],
)
def test_a_trigger_may_name_a_phenomenon(
    scenario: Scenario, server: Web, client: Client, phenomenon: str, event: str, kind: str, count: int
) -> None:
    sources.watch(scenario.plan.territory, server.address("/cap"), SourceType.ALERTS)
    parameter = f"<parameter><valueName>awareness_type</valueName><value>{kind}</value></parameter>"
    server.pages["/cap"] = Reply(sources.alert("a", info=[{"event": event, "area": parameter + sources.BRON}]).encode())
    poll()
    client.post(get_url(scenario), {"do": "warning", "phenomenon": phenomenon, "level": "3"})
    assert len(list_items()) == count


def test_a_threshold_is_met_once_even_between_two_polls(scenario: Scenario, server: Web, client: Client) -> None:
    service, slug = HubEau(server), scenario.plan.territory.slug
    client.post(reverse("crisis:choose_gauge", args=[slug]), {"station": STATION, "name": "Pont Morand"})
    assert client.post(get_url(scenario), {"do": "gauge", "station": STATION, "height": "haut"}).status_code == 422
    client.post(get_url(scenario), {"do": "gauge", "station": STATION, "height": "2,40 m"})
    assert "Aucune source en fonctionnement" in client.get(get_url(scenario)).text
    service.measure(2399, minutes_ago=20)
    poll()
    assert list_items() == [] and "Aucune source en fonctionnement" not in client.get(get_url(scenario)).text
    service.measure(2400, minutes_ago=10)
    service.measure(2380)
    poll()
    assert "Crue du Rhône" in client.get(reverse("crisis:gauge", args=[slug, Source.objects.get().pk])).text
    with clock.freeze(clock.now() + timedelta(hours=6)):  # the flood has carried the gauge away
        poll()
        [item] = list_items()
    assert item.is_urgent and "2,40" in item.status


def test_staff_read_triggers_and_only_coordinators_change_them(
    scenario: Scenario, river: Vigicrues, client: Client
) -> None:
    set_level(river, 3)
    removal = {"do": "remove", "trigger": Trigger.objects.get().pk}
    assert "crues et inondations" in client.get(reverse("plans:scenario", args=[scenario.plan.slug, scenario.pk])).text
    other = Client()
    other.force_login(accounts.referent(scenario.plan.territory, rights=frozenset({Right.SEE, Right.OPERATE})))
    assert "La décision revient" in other.get(get_url(scenario)).text
    assert decline(other, scenario) == other.post(get_url(scenario), removal).status_code == 403
    other.force_login(accounts.stranger())
    assert other.get(get_url(scenario)).status_code == 403
    client.post(get_url(scenario), removal)
    assert not Trigger.objects.exists() and not list_items()[0].is_urgent


def test_a_trigger_is_a_level_or_a_height(scenario: Scenario) -> None:
    with pytest.raises(IntegrityError):
        Trigger.objects.create(scenario=scenario, level=3, station=STATION, height_mm=1)


def test_an_episode_has_one_proposal(river: Vigicrues) -> None:
    set_level(river, 3)
    twin = Proposal.objects.get()
    twin.pk = None
    with pytest.raises(IntegrityError):
        twin.save()


@pytest.mark.parametrize("has_trigger", [True, False])
def test_a_warning_that_worsens_during_a_crisis_notifies_until_acknowledged(
    scenario: Scenario, river: Vigicrues, client: Client, has_trigger: bool
) -> None:
    if not has_trigger:
        Trigger.objects.all().delete()
    set_level(river, 3)
    with clock.freeze(clock.now() + timedelta(minutes=1)):
        plan_active.activation(scenario, nature=Nature.REAL)
        set_level(river, 3)
        assert not open_items.list_open_items(kind="worsening")
    with clock.freeze(clock.now() + timedelta(minutes=2)):
        set_level(river, 4)
        [group] = open_items.list_open_items(kind="worsening")
        assert group.urgent_count == 1 and "rouge" in group.items[0].title and list_notified()
        assert ("scénario était en cours" in client.get(get_url(scenario)).text) == has_trigger
        [shown] = client.get(group.items[0].url).context["worsenings"]
        client.post(group.items[0].url, {"worsening": shown.pk})
        set_level(river, 4)
        assert not open_items.list_open_items(kind="worsening")


def test_a_gauge_and_a_warning_make_one_item_and_one_sms(
    scenario: Scenario, river: Vigicrues, server: Web, client: Client, gateway
) -> None:
    directory = plan_entries.section(Content.DIRECTORY, of=scenario.plan)
    plan_entries.entry(directory, ContactDetails(phone="0639980001"), rank=1, on_call="01/01/2020 - 01/01/2090")
    HubEau(server).measure(2500)
    client.post(reverse("crisis:choose_gauge", args=[scenario.plan.territory.slug]), {"station": STATION})
    client.post(get_url(scenario), {"do": "gauge", "station": STATION, "height": "2,40"})
    for level, count in ((3, 1), (4, 2)):
        assert len(set_level(river, level)) == 1 and Proposal.objects.count() == 2
        sms_jobs.send_all_due()
        assert len(gateway.sent) == count
    assert Proposal.objects.get(cause=STATION).reason.startswith("Le Rhône à Lyon")


def test_a_warning_has_the_phenomena_of_both_its_type_and_its_name():
    assert awareness.parse_phenomena("10; Rain", "Vigilance orange pluie-inondation") == ("rain", "flood")
