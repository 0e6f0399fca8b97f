"""Whatever waits is counted alike on every page, outlives the closing of its crisis, and is promised nothing false."""

import uuid
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import translation
from lxml import html

from boucle.after.lessons.debrief import report, shortfalls
from boucle.commons.moderation.actions import close, reopen, review
from boucle.commons.moderation.queries import delays, queue, stats
from boucle.commons.moderation.queries.situation import HandOver
from boucle.during.crisis.workspace.actions.start import CrisisDraft, start_crisis
from boucle.during.initiatives.actions import visitors
from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.matching.actions import workflow
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions, queries, registry, rules, transitions
from boucle.foundation.lifecycle.enums import Role
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import jobs
from tests import scenes
from tests.commons.opendata.import_helpers import read, read_to_publish, run_import
from tests.factories import accounts, contributions, initiatives, mutual_aid, rooms, search, situations
from tests.html_forms import submit

pytestmark = pytest.mark.django_db
FILE = "titre;description;theme;commune\n{};Paniers à retirer sur place.;manger;Bron\n"
# The ledger: each way to wait for a referent, by the title that awaits them.
WAITING = ["Corrigée", "Corrigée puis confirmée", "Importée", "Proposée"]
MOVES_WHILE_WAITING = [
    move for move in transitions.MOVES if move.source in {"proposed", "published"} and move.roles != {Role.SYSTEM}
]
# The ledger of what each verb does to a wait of 52 hours. The dashboard lists only the overdue ones.
OVER = {"queue": [], "dashboard": [], "debrief": []}
HOURS_WAITED_AFTER = dict.fromkeys(["publish", "return", "reject", "withdraw", "archive", "merge"], OVER) | {
    "verify": {"queue": [52], "dashboard": [52], "debrief": [52]},
    # Referents get their full time to read the new text. The debrief measures the author's whole wait.
    "revise": {"queue": [0], "dashboard": [], "debrief": [52]},
}
# Whether a request at each stage was missed, once its deadline has passed.
IS_MISSED = {"waiting": True, "proposed": True, "unmet": True, "going": False, "met": False, "referred": False}
# How the report words each source of its section "Late or missed".
DELAYS_LOOKED_FOR = {
    "silent_team": "call-out",
    "unread_injects": "injects",
    "requests": "requests for help",
    "tasks": "tasks",
    "listings": "listings",
}


def start(group, user):
    draft = CrisisDraft(f"Confinement {clock.today()}", "real", template=situations.template("confinement-sanitaire"))
    return start_crisis(territory=group, user=user, draft=draft)


@scenes.scene
def listings():
    """Each of WAITING has waited 52 hours, against a limit of 48. Three other listings wait for nobody."""
    group = initiatives.metropole()
    user = accounts.coordinator(group)
    with clock.freeze(clock.now() - timedelta(hours=52)):
        crisis = start(group, user)
        initiatives.proposed(group, situation=crisis, title="Proposée", email="new@example.org")
        run_import(read(group, FILE.format("Importée"), situation=crisis, user=user))
        run_import(read_to_publish(group, FILE.format("Épicerie"), "autre.csv", situation=crisis, user=user))
        for number, title in enumerate(["Corrigée", "Corrigée puis confirmée", "Rétractée", "Refusée"]):
            made = initiatives.proposed(group, situation=crisis, title=f"Fiche {number}", email=f"{number}@example.org")
            listing, author = initiatives.publish(made, group, user), rules.Principal(secret=made.secret)
            actions.revise(contribution=listing, content={"title": title}, by=author)
            if title == "Corrigée puis confirmée":
                actions.verify(contribution=listing, by=author)
            if title == "Rétractée":
                actions.revise(contribution=listing, content={"title": listing.title}, by=author)
            if title == "Refusée":
                actions.reject(contribution=listing, by=rules.Principal(user=user), reason="unverifiable")
    dashboard = reverse("moderation:dashboard", args=[group.slug])
    return SimpleNamespace(group=group, user=user, crisis=crisis, dashboard=dashboard)


@pytest.fixture
def town(listings):
    listings.client = Client()
    listings.client.force_login(listings.user)
    return listings


def end(town, kept=()):
    town.crisis = close.close_situation(
        situation=town.crisis, by=town.user, hand_over=HandOver(contribution_ids=frozenset(kept))
    )
    close.process_closing(situation=town.crisis)


def list_waiting():
    return sorted(queries.get_latest_content(each)["title"] for each in Contribution.objects.exclude(due_at=None))


def read_debrief(town):
    with translation.override("en"):
        facts = {str(each.what): each.figure for each in registry.list_facts(town.crisis)}
        late = [
            each.status.split()[0] for each in shortfalls.list_shortfalls(town.crisis.room) if "Listing" in each.title
        ]
    return sorted(late), facts["Still waiting for a decision"], facts["Still waiting, and overdue or unassigned"]


def test_the_dashboard_and_the_debrief_count_the_same_waits_before_and_after_closing(town):
    count = len(WAITING)
    page = town.client.get(town.dashboard)
    assert (page.context["board"].stuck_total, page.context["board"].counts.waiting) == (count, count)
    assert read_debrief(town) == (["no"] * count, count, count)
    assert f"{count} fiches restent à traiter" in page.text
    for title in ("Importée", "Fiche 0"):
        actions.publish(contribution=Contribution.objects.get(title=title), by=rules.Principal(user=town.user))
    assert town.client.get(town.dashboard).context["board"].delay.decided == 5  # four by form, one imported
    end(town)
    assert read_debrief(town) == (["decided", "decided", "no", "no"], 2, 2)


def make_move(town, move, listing):
    """The author moves if they may, and else a coordinator."""
    by = rules.Principal(author_of=listing.uid) if Role.AUTHOR in move.roles else rules.Principal(user=town.user)
    details = {
        "revise": {"content": {"text": "Ouvert le samedi."}},
        "return": {"question": "Quels horaires ?"},
        "reject": {"reason": "unverifiable"},
        "merge": {"into": Contribution.objects.get(title="Fiche 2")},
    }
    act = actions.return_to_author if move.verb == "return" else getattr(actions, move.verb)
    act(contribution=listing, by=by, **details.get(move.verb, {}))


def read_hours_waited(town, listing):
    """Return for how long the listing has waited, in the eyes of each page that shows a wait."""
    now = clock.now()
    scope = stats.Scope(town.group, town.crisis)
    queued = queue.select_waiting().filter(pk=listing.pk).values_list("reference", flat=True)
    entries = queue.list_queue_entries(list(queued), town.user)
    stuck = stats.select_stuck(scope).filter(pk=listing.pk)
    waits = [each for each in delays.list_waits(town.crisis) if each.contribution_id == listing.pk]
    found = {
        "queue": [now - each.since for each in entries],
        "dashboard": [now - each.since for each in stuck],
        "debrief": [each.waited for each in waits if not each.is_decided],
    }
    return {reader: [round(each / timedelta(hours=1)) for each in spans] for reader, spans in found.items()}


@pytest.mark.parametrize("move", MOVES_WHILE_WAITING, ids=lambda move: f"{move.verb}-{move.source}")
def test_a_wait_goes_on_until_a_move_ends_it_or_changes_what_awaits(town, move):
    listing = Contribution.objects.get(title="Proposée" if move.source == "proposed" else "Fiche 0")
    make_move(town, move, listing)
    assert read_hours_waited(town, listing) == HOURS_WAITED_AFTER[move.verb]


def test_the_closing_pages_count_what_waits(town):
    url = reverse("moderation:situation_close", args=[town.group.slug, town.crisis.slug])
    assert "Corrections en attente (2)" in town.client.get(url).text
    assert "4 fiches ou corrections attendent" in submit(town.client, url, step="preview", themes=[]).text


@pytest.mark.parametrize("way_back", ["kept", "reopened", "taken over"])
def test_what_waited_at_closing_waits_again_when_the_listings_come_back(town, way_back, mailoutbox):
    end(town, Contribution.objects.values_list("pk", flat=True) if way_back == "kept" else ())
    if way_back == "reopened":
        reopen.restore_fiches(situation=reopen.reopen_situation(situation=town.crisis, by=town.user))
    if way_back == "taken over":
        start(town.group, town.user)
        page = submit(town.client, town.dashboard, "Reprendre les fiches", follow=True).text
        assert list_waiting() == WAITING
        assert "3 fiches sont de nouveau en ligne" in page and "4 fiches jamais publiées, corrigées" in page
        jobs.send_all_due()
        assert sorted(each.to[0][0] for each in mailoutbox if "/still-true/" in each.body) == ["2", "3"]
        with clock.freeze(clock.now() + timedelta(days=15)):
            review.archive_unconfirmed()
    assert list_waiting() == WAITING


def take_over(town):
    start(town.group, town.user)
    return submit(town.client, town.dashboard, "Reprendre les fiches", follow=True)


def test_a_disputed_listing_goes_back_online_only_once_a_referent_has_read_it(town):
    reported, corrected = (Contribution.objects.get(title=title) for title in ("Fiche 3", "Fiche 0"))
    visitors.create_report(contribution=reported, text="Le numéro est faux", form_key=uuid.uuid4())
    end(town)
    page = take_over(town).text
    assert sorted(Contribution.objects.filter(state="published").values_list("title", flat=True)) == [
        "Fiche 2",
        "Épicerie",
    ]
    assert "2 fiches sont de nouveau en ligne" in page and "5 fiches jamais publiées, corrigées" in page
    assert "Le numéro est faux" in town.client.get(reverse("moderation:item", args=[reported.reference])).text
    url = reverse("moderation:item", args=[corrected.reference])
    assert "Corrigée" in town.client.get(url).text
    submit(town.client, url, "Publier")
    corrected.refresh_from_db()
    assert (corrected.state, corrected.title, corrected.has_waiting_revision) == ("published", "Corrigée", False)


@pytest.mark.parametrize("is_kept", [False, True])
def test_every_wait_counts_from_the_take_over(town, is_kept):
    end(town, Contribution.objects.filter(title="Fiche 0").values_list("pk", flat=True) if is_kept else ())
    with clock.freeze(clock.now() + timedelta(days=274)):
        town.client.force_login(town.user)
        board = take_over(town).context["board"]
        assert (board.oldest, board.stuck_total) == (clock.now(), 0)
        actions.publish(contribution=Contribution.objects.get(title="Proposée"), by=rules.Principal(user=town.user))
        assert town.client.get(town.dashboard).context["board"].delay.median == 0


def bring_to_stage(need, stage):
    if stage in (Stage.PROPOSED, Stage.GOING):
        match = workflow.propose_match(need=need, offer=mutual_aid.offer(contributions.commune())[0], user=None)
    if stage == Stage.GOING:
        workflow.answer_match(match=match, is_helper=True, agrees=True)
        workflow.answer_match(match=match, is_helper=False, agrees=True)
    if stage in (Stage.MET, Stage.REFERRED, Stage.UNMET):
        workflow.close_need(need, stage, service="CCAS", outcome="Nous vous rappelons.")
    need.refresh_from_db()
    assert need.stage == stage


def count_unmet_requests(town):
    with translation.override("en"):
        titles = [each.title for each in shortfalls.list_shortfalls(town.crisis.room)]
    return sum(int(title.split()[0]) for title in titles if title.endswith("for help"))


@pytest.mark.parametrize("stage", Stage)
def test_the_debrief_counts_a_request_that_nobody_had_taken_on_at_its_deadline(town, stage):
    need, _secret = mutual_aid.need(contributions.commune())
    Contribution.objects.filter(pk=need.pk).update(situation=town.crisis)
    bring_to_stage(need, stage)
    assert count_unmet_requests(town) == 0
    with clock.freeze(need.due_at + timedelta(days=30)):
        assert count_unmet_requests(town) == IS_MISSED[stage]
        town.crisis = close.close_situation(situation=town.crisis, by=town.user)
        assert count_unmet_requests(town) == IS_MISSED[stage]


def test_the_debrief_page_shows_the_requests_that_were_not_met(town):
    need, _secret = mutual_aid.need(contributions.commune())
    Contribution.objects.filter(pk=need.pk).update(situation=town.crisis)
    with clock.freeze(need.due_at + timedelta(hours=1)):
        town.client.force_login(town.user)
        page = town.client.get(reverse("crisis:debrief", args=[town.crisis.room.pk])).text
    assert "1 demande d’aide" in page and "non satisfaite à l’échéance" in page


@pytest.mark.parametrize("is_any_late", [True, False])
def test_the_report_names_the_delays_that_it_looks_for_and_denies_no_other(town, is_any_late):
    sources = {name.removeprefix("_iter_") for name in vars(shortfalls) if name.startswith("_iter_")}
    assert sources == DELAYS_LOOKED_FOR.keys()
    room = town.crisis.room if is_any_late else rooms.crew().room
    with translation.override("en"):
        [part] = [each for each in report.build_report(room).parts if each.title == "Late or missed"]
    covered, _separator, left_out = f"{part.facts} {part.blocks[0]}".partition("does not cover")
    assert [words for words in DELAYS_LOOKED_FOR.values() if words not in covered] == []
    assert "residents and doors" in left_out
    assert ("No delay was found in what it covers" in left_out) != is_any_late


def test_closing_tells_nobody_that_what_was_never_listed_has_left_the_lists(town, mailoutbox):
    offer, _secret = mutual_aid.offer(contributions.commune(), email="help@example.org")
    Contribution.objects.filter(pk=offer.pk).update(situation=town.crisis)
    end(town)
    search.work()
    jobs.send_all_due()
    last = {each.to[0].partition("@")[0]: each for each in mailoutbox}
    assert "sans avoir été publiée" in last["new"].body and "offre d’aide" in last["help"].subject
    assert ["plus dans les listes" in last[name].body for name in ("new", "help", "0")] == [False, False, True]


@pytest.mark.parametrize("volunteer", ["none", "agreed", "withdrew"])
def test_a_weekly_visit_is_announced_only_while_a_volunteer_has_agreed(volunteer):
    initiatives.metropole()
    place = contributions.commune()
    need, secret = mutual_aid.need(place, is_weekly=True)
    if volunteer != "none":
        match = mutual_aid.agreed(need, mutual_aid.offer(place)[0])
    if volunteer == "withdrew":
        workflow.end_match(workflow.lock_match(match), "withdrew")
    with clock.freeze(need.due_at + timedelta(days=20)):
        assert ("Prochaine visite" in Client().get(f"/neighbours/need/{secret}/").text) == (volunteer == "agreed")


@pytest.mark.parametrize("danger", ["no", "yes"])
def test_a_report_is_emailed_to_the_referent_even_after_another_that_day(town, danger, mailoutbox):
    listing = Contribution.objects.get(title="Fiche 2")
    referent = accounts.referent(listing.territory, listing.theme)
    for answer in ("no", danger, danger):
        page = submit(Client(), f"/f/{listing.reference}/report/", text="Le numéro a changé", in_danger=answer)
        assert page.status_code == 200
    jobs.send_all_due()
    subjects = [each.subject for each in mailoutbox if each.to == [referent.email] and "Fiche 2" in each.subject]
    assert ["danger possible" in each for each in subjects] == ([False, True] if danger == "yes" else [False])


def test_a_question_to_an_author_outlives_the_take_over(town):
    listing = Contribution.objects.get(title="Proposée")
    actions.return_to_author(contribution=listing, by=rules.Principal(user=town.user), question="Quels horaires ?")
    end(town)
    assert "Un référent vous demande" not in Client().get(queries.build_private_path(listing)).text
    take_over(town)
    page = Client().get(queries.build_private_path(listing)).text
    assert "Un référent vous demande" in page and "rien à faire" not in page


def test_a_listing_that_the_take_over_sends_to_the_queue_says_so_if_it_had_been_public(town):
    end(town)
    take_over(town)
    for title, was_public in (("Corrigée", True), ("Proposée", False)):
        page = Client().get(f"/f/{Contribution.objects.get(title=title).reference}/")
        assert (page.status_code, "en cours de vérification" in page.text) == (404, was_public)
        assert title not in page.text


def test_the_request_to_confirm_says_how_long_its_link_lasts(town, mailoutbox):
    end(town)
    take_over(town)
    jobs.send_all_due()
    body = next(each.body for each in mailoutbox if "/still-true/" in each.body)
    assert f"{review.LINK_MAX_AGE.days} jours" in body and "en un clic" not in body


@pytest.mark.parametrize("extension", ["csv", "json"])
def test_the_public_archive_holds_nothing_that_no_referent_has_read(town, extension):
    end(town)
    search.work()
    url = reverse("moderation:situation_archive", args=[town.group.slug, town.crisis.slug, extension])
    archive = Client().get(url).getvalue().decode()
    assert "Fiche 0" in archive
    pages = [html.fromstring(Client().get(f"/f/{each.reference}/").text) for each in Contribution.objects.all()]
    public = " ".join([archive, *(page.xpath("string(//h1)") for page in pages)])
    assert [title for title in (*WAITING, "Rétractée", "Refusée") if title in public] == []
