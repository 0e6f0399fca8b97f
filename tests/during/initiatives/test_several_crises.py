"""The help directory through two lockdowns: figures, take-over, the archive and the after-action report."""

import csv
import io
import re
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import translation

from boucle.after.lessons.debrief import report
from boucle.commons.moderation.actions import close, escalation, reopen, review, succession
from boucle.commons.moderation.queries import queue, situation_public
from boucle.commons.moderation.queries import situation as closing
from boucle.commons.opendata.actions import undo
from boucle.commons.search.counts import actions as counts
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.workspace.actions.start import CrisisDraft, start_crisis
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions, registry, rules
from boucle.foundation.lifecycle.enums import Reason, State
from boucle.foundation.lifecycle.models import Contribution, Revision
from boucle.foundation.messages import jobs
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation, Theme
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.commons.opendata.import_helpers import read, read_to_publish, run_import
from tests.factories import accounts, contributions, initiatives, mutual_aid, search, situations
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.django_db
AUTUMN = timedelta(days=230)
FILE = "titre;description;theme;commune\n" + "".join(
    f"Épicerie {number};Paniers à retirer sur place.;manger;{commune}\n"
    for number, commune in enumerate(["Bron", "Bron", "Villeurbanne", ""])
)


def start(group, user, nature=Nature.REAL):
    draft = CrisisDraft(f"Confinement {clock.today()}", nature, template=situations.template("confinement-sanitaire"))
    return start_crisis(territory=group, user=user, draft=draft)


@scenes.scene
def spring():
    """Four imported listings and five proposed: three published after four hours, one late, one never decided."""
    group = initiatives.metropole()
    user = accounts.coordinator(group)
    began = clock.now() - AUTUMN
    with clock.freeze(began):
        crisis = start(group, user)
        run_import(read_to_publish(group, FILE, situation=crisis, user=user))
        authors = ["ana@example.org", "Ana@example.org", "bob@example.org", "eve@example.org", "max@example.org"]
        made = [
            initiatives.proposed(group, situation=crisis, email=email, title=f"Courses {number}")
            for number, email in enumerate(authors)
        ]
        counts.save_visits({(group.pk, clock.today()): 4000})
    with clock.freeze(began + timedelta(hours=4)):
        listings = [initiatives.publish(each, group, user) for each in made[:3]]
    with clock.freeze(began + timedelta(days=15)):
        listings.append(initiatives.publish(made[3], group, user))
    with clock.freeze(began + timedelta(days=55)):
        kept = closing.HandOver(contribution_ids=frozenset({listings[0].pk, made[4].contribution.pk}))
        close.process_closing(situation=close.close_situation(situation=crisis, by=user, hand_over=kept))
        search.work()
        jobs.send_all_due()
    client = Client()
    client.force_login(user)
    crisis.refresh_from_db()
    return SimpleNamespace(group=group, user=user, crisis=crisis, listings=listings, made=made, client=client)


def read_facts(crisis):
    with translation.override("en"):
        return {str(each.what): each.figure for each in registry.list_facts(crisis)}


def read_archive(spring, extension="csv", **query):
    url = reverse("moderation:situation_archive", args=[spring.group.slug, spring.crisis.slug, extension])
    return b"".join(Client().get(url, query).streaming_content)


def count_online(crisis):
    return Contribution.objects.filter(situation=crisis, state=State.PUBLISHED).count()


def test_kept_and_taken_over_listings_stay_in_the_figures_of_their_crisis(spring):
    before = read_facts(spring.crisis)
    assert (before["Listings submitted"], before["Listings published"]) == (9, 8)
    autumn = start(spring.group, spring.user)
    succession.take_over(situation=autumn, source=spring.crisis, by=spring.user)
    initiatives.publish(spring.made[4], spring.group)  # kept while it waited, and decided months later
    after = read_facts(spring.crisis)
    assert [after[name] for name in ("Listings submitted", "Listings published", "Moderation decisions")] == [9, 8, 8]
    now = read_facts(autumn)
    assert (now["Listings submitted"], now["Listings taken over from an earlier crisis"]) == (0, 8)


def test_the_public_account_leaves_out_imports_from_delays_and_the_group_from_communes(spring):
    summary = situation_public.build_closing_summary(spring.crisis)
    assert (summary.median, summary.report["communes"], summary.report["visits"]) == (timedelta(hours=4), 2, 4000)


def test_an_account_stored_by_an_earlier_release_is_corrected(spring):
    stored = {name: value for name, value in spring.crisis.report.items() if name not in ("taken_over", "visits")}
    spring.crisis.report = stored | {"median": 0, "communes": 3}
    summary = situation_public.build_closing_summary(spring.crisis)
    assert (summary.median, summary.report["communes"]) == (timedelta(hours=4), 2)


def test_a_second_lockdown_takes_over_in_one_step_and_emails_each_author_once(spring, mailoutbox):
    actions.purge_contacts()
    mailoutbox.clear()
    autumn = start(spring.group, spring.user)
    page = spring.client.get(reverse("crisis:board", args=[autumn.pk]))
    assert "8 fiches sont de nouveau en ligne" in submit(spring.client, page, "Reprendre", follow=True).text
    submit(spring.client, page, "Reprendre")
    search.work()
    review.send_review_requests()
    jobs.send_all_due()
    to_authors = [each for each in mailoutbox if each.to != [spring.user.email]]
    assert sorted(each.to[0].lower() for each in to_authors) == [
        "ana@example.org",
        "bob@example.org",
        "eve@example.org",
    ]
    assert count_online(autumn) == 8
    assert "Reprendre les fiches" not in spring.client.get(reverse("crisis:board", args=[autumn.pk])).text
    assert Client().get(reverse("initiatives:list", args=[spring.group.slug])).text.count("badge is-warning") == 8

    digest = next(each for each in to_authors if each.to[0].lower() == "ana@example.org")
    first, _second = re.findall(r"/still-true/\S+", digest.body)
    assert autumn.name in digest.body
    submit(Client(), first)
    with clock.freeze(clock.now() + timedelta(days=13)):
        assert review.archive_unconfirmed() == 0
    with clock.freeze(clock.now() + timedelta(days=15)):
        assert review.archive_unconfirmed() == 7
    assert count_online(autumn) == 1


def test_what_was_withdrawn_erased_or_archived_on_purpose_is_never_taken_over(spring):
    kept, withdrawn, erased, _late = spring.listings
    actions.archive(contribution=kept, by=rules.Principal(user=spring.user), reason=Reason.OUTDATED)
    actions.withdraw(contribution=withdrawn, by=rules.Principal(author_of=withdrawn.uid))
    actions.erase(contribution=erased, by=rules.Principal(author_of=erased.uid))
    archive = read_archive(spring)
    autumn = start(spring.group, spring.user)
    assert succession.take_over(situation=autumn, source=spring.crisis, by=spring.user) == 5
    run_import(read_to_publish(spring.group, archive, situation=autumn, user=spring.user))
    assert not Contribution.objects.filter(pk__in=[kept.pk, withdrawn.pk, erased.pk], state=State.PUBLISHED).exists()


def test_an_exercise_takes_over_nothing(spring):
    exercise = start(spring.group, spring.user, Nature.EXERCISE)
    assert "Reprendre les fiches" not in spring.client.get(reverse("crisis:board", args=[exercise.pk])).text
    assert succession.take_over(situation=exercise, source=spring.crisis, by=spring.user) == 0


def test_a_commune_takes_over_only_its_own_listings(spring):
    autumn = start(Territory.objects.get(name="Villeurbanne"), spring.user)
    assert succession.take_over(situation=autumn, source=spring.crisis, by=spring.user) == 1


def test_reopening_and_closing_again_keeps_the_archive_and_the_figures(spring):
    succession.take_over(situation=start(spring.group, spring.user), source=spring.crisis, by=spring.user)
    reopen.restore_fiches(situation=reopen.reopen_situation(situation=spring.crisis, by=spring.user))
    closed = close.close_situation(situation=spring.crisis, by=spring.user)
    assert (closing.select_archive(closed).count(), closed.report["proposed"]) == (8, 9)


def test_authors_who_were_promised_three_months_are_deleted_then():
    group = initiatives.metropole()
    user = accounts.coordinator(group)
    crisis = start(group, user)
    Situation.objects.update(keeps_authors=False)
    assert "trois mois" in Client().get(reverse("initiatives:propose", args=[group.slug])).text
    listing = initiatives.published(group, situation=crisis)
    close.close_situation(situation=crisis, by=user)
    assert listing.contacts.get().keep_until == clock.today() + timedelta(days=90)


@pytest.mark.parametrize("extension", ["csv", "json", "geojson"])
def test_the_site_imports_its_own_archive(spring, extension):
    archive = read_archive(spring, extension, columns="used")
    autumn = start(spring.group, spring.user)
    run = read_to_publish(spring.group, archive, f"archive.{extension}", situation=autumn, user=spring.user)
    assert run_import(run) == {"revised": 8}
    assert (count_online(autumn), Contribution.objects.filter(kind="initiative").count()) == (8, 9)
    assert not Revision.objects.filter(number__gt=1).exists()


def test_undoing_an_import_archives_again_what_it_took_over_and_another_can_take_it(spring):
    archive, before = read_archive(spring), read_facts(spring.crisis)
    autumn = start(spring.group, spring.user)
    run_import(run := read_to_publish(spring.group, archive, situation=autumn, user=spring.user))
    undo.start_undo(run=run)
    run.refresh_from_db()
    undo.undo_batch(run=run)
    assert list(Contribution.objects.filter(kind="initiative", state=State.PUBLISHED)) == spring.listings[:1]  # kept
    assert read_facts(spring.crisis) == before
    run_import(read_to_publish(spring.group, archive, situation=autumn, user=spring.user))
    assert count_online(autumn) == 8


def test_closing_says_that_neighbours_offers_end_before_it_ends_them(spring):
    autumn = start(spring.group, spring.user)
    offer, _secret = mutual_aid.offer(contributions.commune())
    Contribution.objects.filter(pk=offer.pk).update(situation=autumn)
    url = reverse("moderation:situation_close", args=[spring.group.slug, autumn.slug])
    page = submit(spring.client, url, step="close_if_unchanged")
    assert "Offres d’aide des voisins (1)" in page.text
    submit(spring.client, page, "Clôturer la situation")
    assert Contribution.objects.get(pk=offer.pk).state == State.ARCHIVED


def test_another_site_reads_the_codes_of_an_archive(spring):
    archive = re.sub(rb"(?m)^\w{8}-", b"00000000-", read_archive(spring))  # identifiers that this site does not know
    run = read(spring.group, archive.replace(b"fiches.csv", b"ailleurs"), user=spring.user)
    assert run_import(run) == {"taken": 8}
    places = sorted(run.rows.values_list("contribution__territory__name", flat=True))
    assert places == sorted(each.content["territory_name"] for each in closing.select_archive(spring.crisis))


def test_the_links_to_csv_files_give_only_the_columns_of_listings(spring):
    dataset = 32
    closed = Client().get(reverse("moderation:situation_public", args=[spring.group.slug, spring.crisis.slug])).text
    listed = Client().get(path := reverse("initiatives:list", args=[spring.group.slug])).text
    links = [
        re.search(r'href="([^"]*archive.csv[^"]*)"', closed)[1],
        path + re.search(r'\?[^"]*format=csv[^"]*', listed)[0],
    ]
    for link in links:
        content = b"".join(Client().get(link.replace("&amp;", "&")).streaming_content).decode("utf-8-sig")
        assert len(re.split("[,;]", content.splitlines()[0])) == dataset
    assert len(next(csv.reader(io.StringIO(read_archive(spring).decode("utf-8-sig"))))) > 2 * dataset


def test_the_report_of_a_lockdown_gives_listings_delays_errands_and_visits(spring):
    need, _secret = mutual_aid.need(contributions.commune())
    Contribution.objects.filter(pk=need.pk).update(situation=spring.crisis)
    parts = {each.title: each for each in report.build_report(crisis_actions.get_or_create_room(spring.crisis)).parts}
    assert ["Fiches publiées", "8"] in parts["Annuaire d’entraide"].blocks[0].rows
    assert [row[1].replace("\xa0", "") for row in parts["Fréquentation du site"].blocks[0].rows] == ["4000"]
    late = [
        (row[0].replace("\xa0", " "), row[2].replace("\xa0", " ")) for row in parts["Retards et oublis"].blocks[0].rows
    ]
    assert late == [
        (f"Fiche « {spring.made[4].contribution.reference} »", "Sans décision pendant 55 jours"),
        ("Fiche « Courses 3 »", "Décision après 15 jours"),
    ]
    assert parts["Coups de main entre voisins"].blocks[0].rows[0][1] == "0 sur 1"
    assert "Urgences" not in parts


def test_unconfirmed_listings_are_shown_to_staff_then_announced_then_counted(spring):
    referent = accounts.referent(spring.group, Contribution.objects.get(title="Épicerie 0").theme)
    autumn = start(spring.group, spring.user)
    succession.take_over(situation=autumn, source=spring.crisis, by=spring.user)
    assert OutgoingEmail.objects.filter(user=referent, dedupe__startswith="recheck").count() == 1  # for three communes
    page = reverse("moderation:to_confirm")
    dashboard = reverse("moderation:dashboard", args=[spring.group.slug])
    for url in (reverse("moderation:queue"), reverse("moderation:pending"), dashboard):
        assert "8 fiches seront archivées" in spring.client.get(url).text
    assert submit(spring.client, page, page).status_code == 302
    now = clock.now()
    told = []
    for days in (6, 7, 8, 15):
        with clock.freeze(now + timedelta(days=days)):
            review.send_review_requests()
            review.archive_unconfirmed()
        emails = OutgoingEmail.objects.filter(user=spring.user, created_at__gt=now + timedelta(days=1))
        told.append(emails.filter(template="ready").count())
    assert (told, count_online(autumn)) == ([0, 1, 1, 2], 1)
    assert autumn.room.entries.filter(text__contains="personne ne les a confirmées").exists()
    with clock.freeze(now + timedelta(days=16)):
        assert read_facts(autumn)["Archived because nobody confirmed them"] == 7


def test_a_referent_is_reminded_once_of_their_own_listings_a_week_before_they_are_archived(spring, mailoutbox):
    theme = Contribution.objects.get(title="Épicerie 0").theme
    referent = accounts.referent(spring.group, theme)
    stranger = accounts.referent(spring.group, Theme.objects.get(slug="garde-enfants"))
    autumn = start(spring.group, spring.user)
    submit(spring.client, reverse("crisis:board", args=[autumn.pk]), "Reprendre")
    own = Contribution.objects.filter(situation=autumn, theme=theme).count()
    now, told = clock.now(), []
    for days in (6, 7, 8):
        with clock.freeze(now + timedelta(days=days)):
            review.send_review_requests()
            jobs.send_all_due()
        reminders = [each for each in mailoutbox if "archivées à partir" in each.subject]
        told.append([each.subject.split()[-1] for each in reminders if each.to == [referent.email]])
    assert told == [[], [str(own)], [str(own)]]
    assert [stranger.email] not in [each.to for each in reminders]


def test_a_listing_names_the_territory_that_reviewed_it(spring):
    bron = Territory.objects.get(name="Bron")
    listing = initiatives.publish(initiatives.proposed(bron), bron, spring.user)
    page = read_main(Client().get(f"/f/{listing.reference}/")).text
    assert re.findall("Relue par ?(.{32})", page) == ["Coordination (Métropole de Lyon)"]


def test_a_correction_waits_from_the_take_over_and_a_confirmation_does_not_restart_it(spring):
    listing, by = spring.listings[0], rules.Principal(user=spring.user)
    with clock.freeze(clock.now() - timedelta(days=100)):
        contributions.with_revision(listing, by, title="Courses le samedi")
    escalation.escalate_overdue()
    start(spring.group, spring.user)
    dashboard = reverse("moderation:dashboard", args=[spring.group.slug])
    submit(spring.client, dashboard, "Reprendre les fiches")
    asked_at = listing.transitions.get(verb="restore").at
    actions.verify(contribution=listing, by=by)
    board = spring.client.get(dashboard).context["board"]
    assert (board.oldest, board.stuck_total) == (asked_at, 0)
    assert [each.since for each in queue.list_queue_entries([listing.reference], spring.user)] == [asked_at]
