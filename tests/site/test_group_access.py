"""Walk every route as a village's group, at each level of its rights, and as a neighbouring village."""

import re
from collections import Counter
from dataclasses import replace
from functools import cache
from html import unescape
from urllib.parse import urlsplit
from uuid import uuid4

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import Resolver404, resolve, reverse

from boucle.before.plans.models import Plan
from boucle.before.town.enums import Content, StakeType
from boucle.before.town.models import Refuge
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseKind, StatusSource
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.enums import AlertChannel, ZoneKind
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.crisis.people.actions import new_cases, rounds
from boucle.during.crisis.shelters.actions import register
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.accounts import actions, rules
from boucle.foundation.accounts.enums import Access, Post, Right
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from tests.during.crisis.neighbour_sites import valley
from tests.factories import (
    accounts,
    contributions,
    groups,
    initiatives,
    lessons,
    mutual_aid,
    plan_entries,
    plans,
    rooms,
    situations,
    tasks,
    territories,
)
from tests.site import access_helpers
from tests.site.access_helpers import READING_TRACES, WRITE, is_refused, iter_staff_urls, signed_in

pytestmark = pytest.mark.essential

town, plain_refusals = access_helpers.town, access_helpers.plain_refusals
MARK = "Zzprivé"
STREET = "chemin de la Court"


def plant(town):
    """Mark what the village holds about people, in each place where it holds any."""
    place, room, mayor, address = town.place, town.room, town.mayor, f"1 {STREET}"
    people = [ListedPerson(f"{MARK} registre", address, ("0639980011",), f"{MARK} oxygène")]
    register_actions.import_people(territory=place, user=mayor, people=people)
    rounds.start_round(room=room, user=mayor)
    subscriber = {"channel": AlertChannel.CALL, "destination": "+33439980012", "address": address}
    AlertSubscriber.objects.create(
        territory=place, name=f"{MARK} abonné", created_at=clock.now(), confirmed_at=clock.now(), **subscriber
    )
    draft = new_cases.CaseDraft(kind=CaseKind.HOUSEHOLD, name=f"{MARK} disparu", address=address)
    report = Report(source=StatusSource.STAFF, status="missing", user=mayor)
    case = new_cases.add_case(situation=room.situation, draft=draft, report=report, form_key=uuid4())
    shelter = room.shelters.create(territory=place, name="Gymnase", opened_at=clock.now())
    stay = replace(register.HouseholdDraft(f"{MARK} hébergé", 2, ""), needs=f"{MARK} insuline")
    register.check_in(shelter=shelter, user=mayor, drafts=[stay], form_key=uuid4())
    rooms.signal(room, f"Au secours, {MARK} est coincé, l'eau monte")
    entries.create_entry(room=room, draft=entries.EntryDraft(f"{MARK} a appelé"), user=mayor)
    tasks.task(place, by=mayor, title=f"Visiter {MARK}")
    plan = Plan.objects.get(territory=place)
    plan_entries.entry(town.section, ContactDetails(name=f"{MARK} adjoint", phone="0639980013"))
    site = {
        "address": address,
        "variety": StakeType.VULNERABLE,
        "people": 1,
        "is_open": False,
        "lat": None,
        "lon": None,
    }
    plan_entries.entry(plan_entries.section(Content.STAKES, plan), name=f"{MARK} site", **site)
    lessons.testimony(place, words=f"{MARK} témoigne.")
    lessons.begun(place, user=mayor)
    initiatives.proposed(place, title=f"{MARK} soupe")
    Contribution.objects.filter(kind="initiative").update(due_at=clock.now())
    Contribution.objects.filter(kind="lesson").exclude(state="published").update(title=f"{MARK} brouillon")
    mutual_aid.offer(place)
    helping = Contribution.objects.filter(kind__in=("need", "offer"))
    helping.update(text=f"{MARK} entraide")
    Contact.objects.filter(contribution__in=helping).update(name=f"{MARK} voisin")
    town.values |= {"pk": case.pk, "shelter_id": shelter.pk}


def plant_loan(town):
    """The village lends its gym to a neighbour, whose evacuees it checks in."""
    contributions.theme("hebergement")
    gym = Refuge.objects.create(town=town.place, name="Gymnase Curie", seats=100, is_offered=True)
    borrower = groups.village("69063")
    request = valley.accept(valley.ask(valley.start(borrower), borrower, gym, 20), groups.Town(town.place, town.mayor))
    stay = register.HouseholdDraft(f"{MARK} accueilli", 2, "")
    register.check_in(shelter=request.shelter, user=town.mayor, drafts=[stay], form_key=uuid4())
    town.values |= {"t/pk": request.shelter_id, "t/number": request.pk}


def open_elsewhere(town, place):
    """Give another territory its own coordinator, plan, crisis and order. Return them as a town to walk."""
    lead = accounts.coordinator(place)
    room = crisis_actions.get_or_create_room(situations.situation(place, by=lead))
    draft = maps_actions.ZoneDraft(uuid4(), ZoneKind.EVACUATED, STREET, streets=[STREET])
    maps_actions.create_zone(room=room, user=lead, draft=draft, is_public=False)
    plan = plans.plan(place, user=lead)
    values = {"slug": place.slug, "plans/slug": plan.slug, "name": room.situation.slug, "room/number": room.pk}
    return replace(town, place=place, mayor=lead, room=room, values=town.values | values)


def crawl(client, urls, per_route=2):
    """Return each page's status and text. Links are followed, to a few pages of each route."""
    pages, waiting, followed = {}, list(urls), Counter()
    while waiting:
        url = waiting.pop(0)
        if url in pages:
            continue
        response = client.get(url)
        body = b"".join(response.streaming_content) if response.streaming else response.content
        pages[url] = (response.status_code, body.decode(errors="replace"))
        for link in map(unescape, re.findall(r'<a [^>]*href="(/[^"#]*)', pages[url][1])):
            route = find_route(link)
            if route and link not in pages and link not in waiting and followed[route] < per_route:
                followed[route] += 1
                waiting.append(link)
    return pages


@cache  # every page repeats the menu's links
def find_route(link):
    try:
        name = resolve(urlsplit(link).path).view_name
    except Resolver404:
        return None
    return None if name == "site:language" else name


def list_leaks(pages):
    return [
        f"{url}: {found[0]}"
        for url, (_status, text) in pages.items()
        if (found := re.search(f"{MARK} \\S+|{MARK}", text))
    ]


def list_urls(*towns):
    return list(dict.fromkeys(url for each in towns for _access, url in iter_staff_urls(each)))


def list_own_urls(town, other):
    """Return the routes that name the village or one of its rows."""
    blank = replace(other, values={})
    # The page from which its group invites it only says that it has joined.
    shared = {*list_urls(blank), reverse("site:invite_commune", args=[town.place.slug])}
    return [(access, url) for access, url in iter_staff_urls(town) if url not in shared]


def host(town, access):
    group = territories.metropole()
    Territory.objects.filter(pk=town.place.pk).update(is_open=False)
    territories_actions.set_group_access(commune=town.place, access=access)
    plant(town)
    plant_loan(town)
    return group


@pytest.mark.parametrize("reader", ["group", access_helpers.exhaustive("neighbour")])
def test_no_page_names_anybody_to_a_group_that_sees_figures_or_to_a_neighbour(town, reader, plain_refusals):
    group = host(town, GroupAccess.FIGURES if reader == "group" else GroupAccess.ACT)
    other = open_elsewhere(town, group if reader == "group" else groups.village("69116").place)
    client = signed_in(other.mayor)
    pages = crawl(client, [*list_urls(town, other), f"/room/{other.room.pk}/people/?q={MARK[:5]}"])
    assert list_leaks(pages) == []
    assert [url for _access, url in list_own_urls(town, other) if pages[url][0] == 200] == []


@pytest.mark.parametrize("access", [GroupAccess.NAMES, access_helpers.exhaustive(GroupAccess.FIGURES)])
def test_a_group_that_does_not_act_writes_nothing_in_the_village(town, access, plain_refusals):
    other = open_elsewhere(town, host(town, access))
    client, urls = signed_in(other.mayor), list_own_urls(town, other)
    with CaptureQueriesContext(connection) as statements:
        accepted = {url for level, url in urls if level != Access.READ and not is_refused(client.post(url))}
    written = {found[1] for each in statements if (found := WRITE.match(each["sql"]))}
    assert {table for table in written if not READING_TRACES.search(table)} == set()
    assert {url.split("/")[-2] for url in accepted} <= access_helpers.VALIDATE_FIRST
    people = client.get(reverse("crisis:people", args=[town.room.pk]))
    assert (MARK in people.text) == (access == GroupAccess.NAMES)


@pytest.mark.exhaustive
def test_a_group_that_acts_opens_what_the_village_opens(town, plain_refusals):
    other = open_elsewhere(town, host(town, GroupAccess.ACT))
    urls = [url for _access, url in list_own_urls(town, other)]
    pages = [crawl(signed_in(each.mayor), urls, per_route=0) for each in (town, other)]
    own, groups_own = ({url for url in urls if each[url][0] == 200} for each in pages)
    assert {url.split("/")[3] for url in own - groups_own} <= {"group-rights", "leave", "archive"}
    assert len(list_leaks(pages[1])) > 10, "the walk can find the marks"


def test_a_village_joins_with_figures_only_and_is_shown_it_until_it_confirms(db):
    lead = accounts.coordinator(territories.metropole())
    bron = Territory.objects.get(code="69029")
    offer = rules.ScopeOffer(bron, None, Post.COORDINATOR, accounts.EVERY_RIGHT)
    invitation = actions.invite(by=lead, email="mairie@bron.example", offer=offer)
    assert rules.can_coordinate(lead, bron.pk), "a commune without staff is in its group's hands"
    client = signed_in(actions.sign_up_with_invitation(invitation_id=invitation.pk, name="Mairie", password=None))
    assert accounts.sees_figures(lead, bron.pk)
    assert not rules.can(lead, Right.SEE, territory_id=bron.pk, theme_id=None)
    home, url = reverse("moderation:queue"), reverse("site:group_access", args=[bron.slug])
    assert "voir les chiffres" in client.get(home).text
    client.post(url, {"access": GroupAccess.NAMES})
    assert "Confirmer ou modifier" not in client.get(home).text
    assert rules.can(lead, Right.SEE, territory_id=bron.pk, theme_id=None)
    assert not rules.can(lead, Right.OPERATE, territory_id=bron.pk, theme_id=None)


def test_a_village_of_an_existing_site_is_shown_that_its_group_acts_for_it(db):
    lead = accounts.coordinator(territories.metropole())
    bron = Territory.objects.get(code="69029")
    assert "agir pour la commune" in signed_in(accounts.coordinator(bron)).get(reverse("moderation:queue")).text
    assert rules.can_coordinate(lead, bron.pk)
