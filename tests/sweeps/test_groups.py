"""Between a group and its communes, each question has somebody who can answer it, and no instruction strays."""

import re
from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import translation
from lxml import html

from boucle.during.cases import queries as cases_queries
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseKind, StatusSource
from boucle.during.crisis import actions
from boucle.during.crisis.group import queries
from boucle.during.crisis.people.actions import comparisons, mentions, new_cases, rounds
from boucle.during.mutual_aid.calls.in_crisis import actions as in_crisis
from boucle.during.mutual_aid.models import Callee
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.enums import GroupAccess
from boucle.site.group.access import MEANINGS
from config.environment import ROOT
from tests import scenes
from tests.during.crisis.people.town import PEOPLE
from tests.factories import groups, situations
from tests.html_forms import list_forms, submit
from tests.sweeps import readings

pytestmark = pytest.mark.django_db
RIGHTS = [GroupAccess.FIGURES, GroupAccess.NAMES, GroupAccess.ACT]
SECRET_PHONE = "0639980004"
WITHOUT_NOTES = {"en": re.compile(r"without \[?health notes"), "fr": re.compile(r"sans les \w+ de santé")}
LINKING = {"crisis:party", "crisis:party_same", "crisis:call", "crisis:signal"}


@scenes.scene
def hosting():
    made = groups.hosting()
    for each in (made.bron, made.group):
        actions.get_or_create_room(situations.situation(each.place, by=each.lead, name="Inondation"))
    return made


def crisis(of):
    return of.place.situations.get()


def visit(of):
    client = Client()
    client.force_login(of.lead)
    return client


def call(of, what, name="Paul Blanc", **details):
    url = reverse("crisis:call", args=[crisis(of).pk])
    return submit(visit(of), url, caller="own", what=what, name=name, **details)


def record(of, status, *, address="", phone=""):
    draft = new_cases.CaseDraft(kind=CaseKind.HOUSEHOLD, name="Paul Blanc", size=1, address=address, phone=phone)
    report = Report(source=StatusSource.STAFF, status=status, user=of.lead)
    return new_cases.add_case(situation=crisis(of), draft=draft, report=report, form_key=uuid4())


def open_cases(of):
    listed = cases_queries.select_cases(crisis(of))
    return [visit(of).get(reverse("crisis:party", args=[crisis(of).pk, each.pk])) for each in listed]


def find_answer(of, verb):
    """Return the path of the button that answers the question, and its page."""
    for page in open_cases(of):
        for form in list_forms(page):
            paths = [form.node.get("action", ""), *form.node.xpath(".//@formaction")]
            if found := [path for path in paths if path.endswith(f"/{verb}/")]:
                return found[0], page
    pytest.fail(f"No page of {of.place} asks whether they are the same person.")


@pytest.mark.parametrize("access", RIGHTS)
@pytest.mark.parametrize("is_group_first", [False, True])
@pytest.mark.parametrize("address", ["", "2 rue des Tilleuls, Bron"])
@pytest.mark.parametrize(("verb", "missing"), [("link", 1), ("unlink", 2)])
def test_the_commune_can_settle_a_lookalike_of_its_groups_list(hosting, access, is_group_first, address, verb, missing):
    territories_actions.set_group_access(commune=hosting.bron.place, access=access)
    calls = [(hosting.bron, {"phone": SECRET_PHONE}), (hosting.group, {"address": address})]
    for room, details in reversed(calls) if is_group_first else calls:
        record(room, "missing", **details)
    assert queries.load_event(crisis(hosting.group)).doubts == 1
    if access == GroupAccess.FIGURES:
        assert not any("39 98 00 04" in page.text for page in open_cases(hosting.group))
    path, page = find_answer(hosting.bron, verb)
    submit(visit(hosting.bron), page, path)
    event = queries.load_event(crisis(hosting.group))
    assert (event.total.missing, event.doubts) == (missing, 0)
    assert [row.missing for row in event.communes if row.place == hosting.bron.place] in ([1], [missing])


@pytest.mark.parametrize("access", RIGHTS[:2])
def test_a_commune_is_told_what_a_link_shows_its_group_which_reads_of_nobody_else(hosting, access):
    rights = visit(hosting.bron).get(reverse("site:group_access", args=[hosting.bron.place.slug]))
    assert "informations de santé comprises" in rights.text
    submit(visit(hosting.bron), rights, access=access.value)
    record(hosting.group, "missing")
    call(hosting.bron, "danger", address="2 rue des Tilleuls", text="Sous oxygène, bloqué")
    call(hosting.bron, "danger", name="Anne Roux", address="9 rue Haute", text="Sous insuline, bloquée")
    assert not any("oxygène" in page.text for page in open_cases(hosting.group))
    path, page = find_answer(hosting.bron, "link")
    submit(visit(hosting.bron), page, path)
    [page] = open_cases(hosting.group)
    assert "oxygène" in page.text
    assert "insuline" not in page.text


@pytest.mark.parametrize("access", MEANINGS)
def test_each_right_reads_health_notes_only_if_its_label_and_its_docs_say_so(hosting, access):
    territories_actions.set_group_access(commune=hosting.bron.place, access=access)
    call(hosting.bron, "transport", address="2 rue des Tilleuls", text="Sous oxygène")
    case = cases_queries.select_cases(crisis(hosting.bron)).get()
    page = visit(hosting.group).get(reverse("crisis:party", args=[crisis(hosting.bron).pk, case.pk]))
    reads_name, reads_note = "Paul Blanc" in page.text, "oxygène" in page.text
    assert (reads_name, reads_note) == (access >= GroupAccess.NAMES, access == GroupAccess.ACT)
    for language, words in describe_right(access):
        assert bool(WITHOUT_NOTES[language].search(words)) == (reads_name and not reads_note), words


def describe_right(access):
    """Yield what the form says of a right, then its row in each guide and in the reference, with their language."""
    for language, page in [("fr", "guides/fr/group.md"), ("en", "guides/en/group.md"), ("en", "reference/groups.md")]:
        with translation.override(language):
            label, meaning = str(access.label).lower(), str(MEANINGS[access])
        lines = (ROOT / "docs" / page).read_text("utf-8").lower().splitlines()
        [row] = [line for line in lines if line.lstrip("|* ").startswith(label) and line.startswith("|")]
        yield language, meaning
        yield language, row


def list_link_rows(page):
    """Return the text of each row or notice of a page that offers to link two entries."""
    holder = "ancestor::*[self::li or contains(@class, 'notice')][1]"
    return [
        each.text_content()
        for each in html.fromstring(page.text).xpath(f"//form[contains(@action, '/link/')]/{holder}")
    ]


@pytest.mark.parametrize("access", RIGHTS)
@pytest.mark.parametrize("lister", ["group", "bron"])
def test_each_button_that_would_show_the_group_a_history_says_so(hosting, access, lister):
    territories_actions.set_group_access(commune=hosting.bron.place, access=access)
    record(getattr(hosting, lister), "missing", address="2 rue des Tilleuls, Bron")
    call(hosting.bron, "danger", address="2 rue des Tilleuls", text="Sous oxygène, bloqué")
    starts = [reverse(route, args=[crisis(hosting.bron).pk]) for route in ("crisis:people", "crisis:call")]
    pages = readings.walk_site(visit(hosting.bron), starts, LINKING)
    rows = [(route, row) for route, page in pages if route in LINKING for row in list_link_rows(page)]
    assert {route for route, _row in rows} == LINKING
    is_disclosing = lister == "group" and access != GroupAccess.ACT
    assert [each for each in rows if ("informations de santé" in each[1]) != is_disclosing] == []


def test_a_namesake_does_not_show_a_commune_its_neighbours_resident(hosting):
    record(hosting.group, "missing", address="7 rue des Lilas, Limonest")
    record(hosting.bron, "missing")
    assert not any("Lilas" in page.text for page in open_cases(hosting.bron))


@pytest.mark.parametrize("access", RIGHTS)
@pytest.mark.parametrize("is_by_resident", [False, True])
def test_a_commune_s_call_for_help_is_kept_whomever_its_group_lists(hosting, access, is_by_resident):
    territories_actions.set_group_access(commune=hosting.bron.place, access=access)
    record(hosting.group, "to_warn", phone=SECRET_PHONE)
    details = {"phone": SECRET_PHONE, "address": "2 rue des Tilleuls", "text": "Sous oxygène, bloqué"}
    if is_by_resident:
        url = reverse("crisis:declare", args=[hosting.bron.place.slug])
        submit(Client(), url, what="danger", name="Paul Blanc", **details)
    else:
        call(hosting.bron, "danger", **details)
    mentions.catch_up()
    comparisons.compare_next_batch()
    [bron] = [row for row in queries.load_event(crisis(hosting.group)).communes if row.place == hosting.bron.place]
    assert bron.tally.count("help") == 1
    is_read = any("oxygène" in page.text for page in open_cases(hosting.group))
    assert is_read == (access == GroupAccess.ACT)


@pytest.mark.parametrize("access", RIGHTS)
def test_a_commune_without_a_crisis_phones_its_register_by_itself(hosting, access):
    town = hosting.limonest
    territories_actions.set_group_access(commune=town.place, access=access)
    register_actions.import_people(territory=town.place, user=town.lead, people=PEOPLE)
    page = submit(visit(town), reverse("mutual_aid:campaigns", args=[town.place.slug]), follow=True)
    assert page.status_code == 200
    assert not cases_queries.select_findable(crisis(hosting.group)).exists()


@pytest.mark.parametrize("access", RIGHTS[1:])
@pytest.mark.parametrize("route", ["crisis:signals", "crisis:board", "crisis:people", "crisis:open_items"])
def test_a_group_is_asked_to_handle_only_what_it_may_act_on(hosting, access, route):
    territories_actions.set_group_access(commune=hosting.bron.place, access=access)
    record(hosting.bron, "help")
    room = crisis(hosting.bron if route == "crisis:people" else hosting.group)
    page = visit(hosting.group).get(reverse(route, args=[] if route == "crisis:open_items" else [room.pk]))
    assert "Paul Blanc" in page.text
    buttons = [each.text_content().strip() for each in html.fromstring(page.text).xpath("//main//a")]
    assert ("Traiter" in buttons) == (access == GroupAccess.ACT)


@pytest.mark.parametrize("starter", ["limonest", "group"])
def test_a_commune_can_still_phone_those_whom_its_group_lists(hosting, starter):
    town = hosting.limonest
    territories_actions.set_group_access(commune=town.place, access=GroupAccess.ACT)
    register_actions.import_people(territory=town.place, user=town.lead, people=PEOPLE[:1])
    submit(visit(getattr(hosting, starter)), reverse("mutual_aid:campaigns", args=[town.place.slug]))
    rounds.start_round(room=crisis(hosting.group).room, user=hosting.group.lead)
    in_crisis.follow_crises()
    callee = Callee.objects.get(campaign__territory=town.place)
    urls = [reverse("mutual_aid:campaign", args=[callee.campaign_id]), reverse("mutual_aid:one_call", args=[callee.pk])]
    assert [visit(town).get(url, follow=True).status_code for url in urls] == [200, 200]
    page = submit(visit(town), urls[1], outcome="visit", follow=True)
    submit(visit(town), page, claim="1")
    assert cases_queries.select_cases(crisis(hosting.group)).get().taken_by == town.lead
    assert submit(visit(town), urls[1], outcome="fine", follow=True).status_code == 200
    assert cases_queries.select_cases(crisis(hosting.group)).get().status == "well"


def read_public_pages(place):
    """Return the text of each page of a commune within two links of its home page, by URL."""
    visitor = Client()
    start = f"/t/{place.slug}/"
    pages = {start: visitor.get(start)}
    for _depth in range(2):
        shown = [page for page in pages.values() if page.get("Content-Type", "").startswith("text/html") and page.text]
        links = {each.partition("#")[0] for page in shown for each in html.fromstring(page.text).xpath("//a/@href")}
        pages |= {url: visitor.get(url) for url in links - pages.keys() if url.startswith(start)}
    return {url: page.text for url, page in pages.items() if not page.streaming and "pdf" not in page["Content-Type"]}


@pytest.mark.parametrize("is_ticked", [False, True])
def test_a_groups_instructions_show_only_in_the_communes_that_its_crisis_names(hosting, is_ticked):
    flood = crisis(hosting.group)
    flood.communes.set([hosting.collonges.place if is_ticked else hosting.limonest.place])
    Situation.objects.filter(pk=flood.pk).update(banner="Repère du bandeau", instructions=["Repère de la consigne"])
    territories_actions.bump_revisions(territory_ids=[flood.territory_id])
    pages = read_public_pages(hosting.collonges.place)
    assert len(pages) > 5
    instructed = [url for url, text in pages.items() if "Repère d" in text]
    assert bool(instructed) == is_ticked, instructed
