"""A commune leaves its group's site: its pages, its subscribers and the calls for help that still arrive."""

from datetime import timedelta
from uuid import uuid4
from xml.etree import ElementTree

import pytest
from django.core.exceptions import ValidationError
from django.test import Client
from django.urls import reverse

from boucle.before.town.models import Equipment, Finding, Role
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.alerts.subscribers.actions import dispatch, subscriptions
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.mutual_aid.models import Need
from boucle.foundation.accounts import rules
from boucle.foundation.accounts.enums import Access, Right
from boucle.foundation.core import clock
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Departure, Territory
from boucle.site.access import routes
from boucle.site.membership import actions
from tests import scenes
from tests.during.crisis.neighbour_sites import valley
from tests.factories import accounts, contributions, groups, initiatives, mutual_aid, orders, situations
from tests.factories.lesson_pages import client_for
from tests.foundation.personal_data import canary

FORM = {"address": "Place de Weingarten, Bron", "phone": "04 65 71 00 00", "is_confirmed": "on"}
DANGER = "Mon voisin est inconscient et ne respire plus"


@scenes.scene
def hosting():
    contributions.theme()
    return groups.hosting(GroupAccess.ACT)


@scenes.scene
def left(hosting):
    for town, number in ((hosting.bron, "+33639980001"), (hosting.limonest, "+33639980002")):
        canary.subscribe(town.place, town.lead, number=number)
    assert leave(hosting.bron.lead).status_code == 302
    hosting.bron.place.refresh_from_db()
    return hosting


def leave(user, **changes):
    return client_for(user).post(reverse("site:leave_group", args=["bron"]), FORM | changes)


@pytest.mark.parametrize("route", ["leave_group", "commune_archive", "cancel_departure"])
def test_only_its_own_coordinator_speaks_for_it_even_if_the_group_may_act(hosting, route):
    clients = [client_for(each.lead) for each in (hosting.group, hosting.limonest)]
    assert [each.post(reverse(f"site:{route}", args=["bron"]), FORM).status_code for each in clients] == [403, 403]


@pytest.mark.parametrize("change", [{"phone": "la mairie"}, {"website": "javascript:alert(1)"}, {"is_confirmed": ""}])
def test_bad_input_does_not_make_it_leave(hosting, change):
    assert (leave(hosting.bron.lead, **change).status_code, Departure.objects.count()) == (422, 0)


def test_the_town_halls_number_is_filled_in(hosting):
    client, url = client_for(hosting.bron.lead), reverse("site:leave_group", args=["bron"])
    Finding.objects.create(town=hosting.bron.place, kind="town_hall", facts={"phone": "04 65 71 00 01"})
    assert 'value="04 65 71 00 01"' in client.get(url).text
    Role.objects.create(town=hosting.bron.place, function="Mairie", public_phone="04 65 71 00 02")
    assert 'value="04 65 71 00 02"' in client.get(url).text


def test_it_cannot_leave_during_its_own_crisis(hosting):
    crisis = situations.situation(hosting.bron.place, by=hosting.bron.lead)
    assert "pendant une crise" in leave(hosting.bron.lead).text
    assert Territory.objects.get(pk=crisis.territory_id).group_access == GroupAccess.ACT


def test_it_cannot_leave_an_emergency_behind(hosting):
    mutual_aid.need(hosting.bron.place, DANGER)
    assert "Une urgence est encore ouverte" in leave(hosting.bron.lead).text


def test_it_cannot_leave_with_a_loan_out(hosting):
    pump = Equipment.objects.create(town=hosting.bron.place, name="Motopompe", variety="water", ownership="pooled")
    valley.accept(valley.ask(valley.start(hosting.limonest), hosting.limonest, pump), hosting.bron)
    assert "Un prêt est en cours" in leave(hosting.bron.lead).text


def test_an_exercise_or_a_neighbours_crisis_does_not_hold_it_and_cached_pages_change_at_once(hosting, front):
    situations.exercise(hosting.bron.place, by=hosting.bron.lead)
    situations.situation(hosting.limonest.place, by=hosting.limonest.lead)
    urls = ("/t/bron/", "/t/bron/neighbours/ask/", "/t/limonest/")
    assert [FORM["address"] in front.open().get(url).text for url in urls] == [False, False, False]
    leave(hosting.bron.lead)
    assert [FORM["address"] in front.open().get(url).text for url in urls] == [True, True, False]


def test_the_group_is_told_and_reads_nothing(left):
    assert [each.user for each in OutgoingEmail.objects.filter(dedupe__startswith="commune-left")] == [left.group.lead]
    assert not accounts.sees_figures(left.group.lead, left.bron.place.pk)
    assert client_for(left.group.lead).get(reverse("mutual_aid:register", args=["bron"])).status_code == 403


def test_every_public_page_says_where_to_go(left):
    public = [each.path for each in routes.iter_routes() if each.access == Access.PUBLIC]
    urls = ["/" + each.replace("<slug:slug>", "bron") for each in public if each.startswith("t/<slug:slug>/")]
    pages = {url: Client().get(url) for url in urls if "<" not in url}
    assert len(pages) > 30
    assert [url for url, page in pages.items() if not (FORM["address"] in page.text and "112" in page.text)] == []
    assert "X-Frame-Options" not in pages["/t/bron/embed/alerts/"]
    assert len(ElementTree.fromstring(pages["/t/bron/alerts.atom"].content).findall("{*}entry")) == 1


def test_nobody_signs_up_for_alerts_that_would_never_come(left):
    response = Client().post(reverse("crisis:sign_up", args=["bron"]), {"destination": "06 39 98 00 03"})
    assert (response.status_code, "n’a pas été enregistré" in response.text) == (410, True)
    with pytest.raises(NotAllowedError):
        subscriptions.sign_up(
            subscriptions.Details(territory=left.bron.place, channel="sms", destination="+33639980003", language="fr")
        )
    with pytest.raises(ValidationError):
        situations.situation(left.bron.place, by=left.bron.lead)
    assert AlertSubscriber.objects.count() == 2


def test_the_groups_alert_reaches_only_those_who_stayed(left, settings):
    settings.BOUCLE = {**settings.BOUCLE, "SMS_BACKEND": "mailbox"}
    room = crisis_actions.get_or_create_room(situations.situation(left.group.place, by=left.group.lead))
    orders.give_order(
        client_for(left.group.lead),
        room,
        to="streets",
        streets="rue Haute",
        communes=[left.bron.place.code, left.limonest.place.code],
    )
    dispatch.queue_next_chunks()
    assert [each.number for each in OutgoingSms.objects.filter(batch__startswith="alert")] == ["+33639980002"]


@pytest.mark.parametrize("route", ["mutual_aid:ask", "crisis:report_signal"])
def test_a_call_for_help_already_on_its_way_goes_to_the_group(left, route):
    data = initiatives.guarded(text=DANGER, name="Odile", phone="06 39 98 00 04", address="3 rue Haute", key=uuid4())
    response = Client().post(reverse(route, args=["bron"]), data, follow=True)
    need = Need.objects.get().contribution
    assert (response.status_code, need.text, need.contacts.get().street) == (200, DANGER, "3 rue Haute, Bron")
    assert rules.can(left.group.lead, Right.OPERATE, territory_id=need.territory_id, theme_id=None)


def test_the_menu_of_a_commune_that_has_left_offers_its_archive_but_not_the_groups_rights(left):
    client = client_for(left.bron.lead)
    archive, rights = (reverse(name, args=["bron"]) for name in ("site:membership", "site:group_access"))
    page = client.get(archive).text
    assert f'href="{archive}"' in page and rights not in page
    client.post(reverse("site:cancel_departure", args=["bron"]))
    assert rights in client.get(archive).text


def test_cancelling_restores_the_pages_and_the_rights_and_nothing_is_erased(left):
    client = client_for(left.bron.lead)
    assert "Annuler le départ" in client.get(reverse("site:membership", args=["bron"])).text
    client.post(reverse("site:cancel_departure", args=["bron"]))
    assert Territory.objects.get(slug="bron").group_access == GroupAccess.ACT
    assert FORM["address"] not in Client().get("/t/bron/").text
    with clock.freeze(clock.now() + timedelta(days=365)):
        assert actions.erase_due() == 0
