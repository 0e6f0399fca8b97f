"""A commune's archive holds all its data and reads back. Its erasure leaves no trace, and spares its neighbours."""

import io
import json
import re
import zipfile
from datetime import timedelta
from uuid import uuid4

import pytest
from django.apps import apps
from django.urls import reverse

from boucle.before.plans.attachments import actions as attachments_actions
from boucle.before.plans.importing import actions as plan_import
from boucle.before.plans.importing import preview
from boucle.before.plans.models import Activation, Plan, Recipient
from boucle.before.town.enums import Content
from boucle.before.town.importing import risk_import
from boucle.before.town.records import types
from boucle.before.town.records.queries import select_records
from boucle.before.town.records.sets import TownEntries
from boucle.commons.search.indexing.actions import rebuild, update
from boucle.during.crisis import actions as crisis_actions
from boucle.during.crisis.alerts.subscribers.actions import subscriptions
from boucle.during.crisis.alerts.subscribers.actions.importer import SubscriberImporter
from boucle.during.crisis.log.importer import LogImporter
from boucle.during.crisis.models import AlertSubscriber, LogEntry
from boucle.during.mutual_aid.models import RegisterAccess, RegisteredPerson
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.importer import RegisterImporter
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, stored_labels
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.sms.models import IncomingSms, OptOut
from boucle.foundation.territories.addresses.values import Address
from boucle.foundation.territories.models import Departure, Territory
from boucle.site.membership import actions, exports, tables
from tests import import_pages, scenes
from tests.before.plans.entries_import_helpers import import_entries
from tests.commons.opendata import import_helpers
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
)
from tests.factories.lesson_pages import client_for
from tests.foundation.personal_data import canary

NEIGHBOUR = ContactDetails("Yves Voisinet", "voisinet@exemple.fr", "06 39 98 55 12")


@scenes.scene
def hosting():
    """Bron knows one person in every role. Its call-out also reached somebody from Limonest's directory."""
    made = groups.hosting()
    contributions.theme("hebergement")
    contributions.theme("recharge")
    contributions.theme()
    crew, bron, other = rooms.crew(), made.bron.place, made.limonest
    canary.live_through_a_crisis(crew)
    canary.take_part_in_town_life(crew)
    canary.join_until_further_notice(crew)
    initiatives.published(bron, title="Soupe épicée")
    lessons.lesson(territory=bron)
    risks = plan_entries.section(Content.RISKS, Plan.objects.filter(territory=bron).first())
    plan_entries.entry(risks, label="Inondation", code="11", hazard="flood")
    Territory.objects.filter(pk=bron.pk).update(is_open=False)
    section = plan_entries.section(Content.DIRECTORY, plans.plan(other.place, user=other.lead))
    contact = plan_entries.entry(section, NEIGHBOUR).contact
    Recipient.objects.create(activation=Activation.objects.get(), contact=contact, function="Renfort")
    listed = ListedPerson(NEIGHBOUR.name, "1 rue Basse", (NEIGHBOUR.phone,), "Sourd")
    register_actions.import_people(territory=other.place, user=other.lead, people=[listed])
    canary.subscribe(other.place, other.lead, NEIGHBOUR.name, "+33639985512")
    mutual_aid.need(other.place, "Des courses pour M. Voisinet")
    return made


def unzip(chunks) -> dict[str, bytes]:
    archive = zipfile.ZipFile(io.BytesIO(b"".join(chunks)))
    return {name: archive.read(name) for name in archive.namelist()}


@scenes.scene
def files(hosting):
    bron = hosting.bron
    details = {"territory": bron.place, "language": "en", "name": "Ida Roux", "location": Address("2 rue Haute")}
    subscriptions.enrol(subscriptions.Details(channel="email", destination="ida@exemple.fr", **details), user=bron.lead)
    canary.subscribe(bron.place, bron.lead, "Luc Noir", "+33639980009")
    OptOut.objects.create(number="+33639980009", created_at=clock.now())
    return unzip(client_for(bron.lead).post(reverse("site:commune_archive", args=["bron"])).streaming_content)


def test_every_table_is_exported_or_excluded_with_a_reason():
    assert [stored_labels.get_label(each) for each in tables.list_models() if tables.find_path(each) is None] == []
    known = {name for each in apps.get_models(True) for name in (stored_labels.get_label(each), each._meta.app_label)}
    assert {label for labels in tables.EXCLUDED.values() for label in labels.split()} - known == set()


def test_the_archive_holds_every_table_that_knows_a_resident_and_no_neighbour(files):
    queues = {"live_event", "outgoing_letter", "sms_incomingsms", "sms_outgoingsms"}
    indexes = {"plans_personphonekey", "exchange_registerphonekey", "watch_similaritykey", "actors_keyword"}
    outsider = {"accounts_user", "account_emailaddress"}  # her account has no scope in the commune
    stored = {each for each in canary.find_traces() if not each.startswith("search_")} - queues - indexes - outsider
    labels = [
        name[7:-6] for name, data in files.items() if name.startswith("tables/") and canary.TRACE.search(data.decode())
    ]
    assert stored - {stored_labels.get_model(each)._meta.db_table for each in labels} == set()
    assert [name for name, data in files.items() if b"oisinet" in data] == []


def test_it_holds_no_secret(files):
    columns = {
        key for name, data in files.items() if name.endswith(".jsonl") for key in json.loads(data.splitlines()[0])
    }
    assert {each for each in columns if re.search("secret|password|_key|token", each)} == set()
    assert [name for name, data in files.items() if b'"CENTRE"' in data] == []  # the code of a circle


def test_the_download_is_logged_and_needs_the_right_to_export(hosting, files):
    assert RegisterAccess.objects.filter(user=hosting.bron.lead, action="view", count=1).count() == 1
    deputy = accounts.coordinator(hosting.bron.place, rights=frozenset({Right.SEE, Right.DECIDE}))
    assert client_for(deputy).post(reverse("site:commune_archive", args=["bron"])).status_code == 403


def test_the_register_and_the_subscribers_read_back(hosting, files):
    bron, new = hosting.bron.place, hosting.collonges
    import_pages.import_as_guessed(RegisterImporter(new.place, new.lead), io.BytesIO(files["register.csv"]))
    people = RegisteredPerson.objects.values_list("contact__name", "contact__street", "phones", "remarks")
    assert people.get(territory=new.place) == people.get(territory=bron)
    import_pages.import_as_guessed(SubscriberImporter(new.place, new.lead), io.BytesIO(files["subscribers.csv"]))
    rows = AlertSubscriber.objects.values_list("name", "address", "channel", "destination", "language", "remarks")
    assert list(rows.filter(territory=new.place)) == list(rows.filter(territory=bron).exclude(name="Luc Noir"))


@pytest.mark.parametrize("content", [Content.DIRECTORY, Content.STAKES, Content.MEANS, Content.REFUGES])
def test_the_records_read_back(hosting, files, content):
    type_, new = types.BY_CONTENT[content], hosting.collonges
    file = io.BytesIO(files[f"records/{content}.csv"])
    report = import_entries(entry_set=TownEntries(new.place, type_), user=new.lead, file=file, is_dry_run=False)
    names = [*type_.fields, "contact__name", "contact__phone", "contact__email"]
    before, after = ([*select_records(type_.model, each).values(*names)] for each in (hosting.bron.place, new.place))
    assert (report.unused_columns, len(after), after) == ([], 1, before)


def test_the_risks_read_back(hosting, files):
    risks = TownEntries(hosting.bron.place, types.BY_CONTENT[Content.RISKS])
    before = list(risks.select().values_list("label", "code", "hazard"))
    risks.select().delete()
    file = io.BytesIO(files["records/risks.csv"])
    risk_import.import_risks(entry_set=risks, user=hosting.bron.lead, file=file, is_dry_run=False)
    assert list(risks.select().values_list("label", "code", "hazard")) == before == [("Inondation", "11", "flood")]


def test_a_plan_reads_back(hosting, files):
    old, new = Plan.objects.filter(territory=hosting.bron.place).first(), hosting.collonges
    data = files[f"plans/{old.slug}.odt"]
    original = attachments_actions.add_attachment(plan=None, user=new.lead, name="plan.odt", content=data)
    options = {"name": old.name, "original": original, "preview": preview.build_preview(data), "contents": []}
    made = plan_import.import_plan(territory=new.place, user=new.lead, **options).plan
    before, after = (
        [*each.sections.order_by("pk").values_list("contribution__title", "content")] for each in (old, made)
    )
    assert after == before


def test_a_log_reads_back(hosting, files):
    new, old = hosting.collonges, LogEntry.objects.first().room
    room = crisis_actions.get_or_create_room(situations.situation(new.place, by=new.lead))
    importer = LogImporter(room, new.lead, "")
    importer.options = {}
    text = files[f"logs/{old.situation.slug}.csv"].decode()
    for uid in old.entries.values_list("uid", flat=True):  # as on another site, which does not have these entries
        text = text.replace(str(uid), str(uuid4()))
    import_pages.import_as_guessed(importer, io.BytesIO(text.encode()))
    assert set(old.entries.values_list("text", flat=True)) <= set(room.entries.values_list("text", flat=True))


def test_the_listings_read_back(hosting, files):
    names = ("text", "theme", "address", "lat", "lon", "initiative__public_phone")
    soups = Contribution.objects.filter(title="Soupe épicée")
    before, uid = soups.values(*names).get(), str(soups.get().uid)
    soups.update(title="Ailleurs", source="elsewhere", source_key="", address="Ailleurs", lat=45.0)
    text = files["listings.csv"].decode().replace(uid, str(uuid4()))  # as on another site
    import_helpers.run_import(import_helpers.read(hosting.bron.place, text, user=hosting.bron.lead))
    assert soups.values(*names).get() == before


def test_the_lessons_are_in_the_archive(files):
    [lesson] = Contribution.objects.filter(kind="lesson")
    assert lesson.title in files["lessons.csv"].decode()
    assert json.loads(files["tables/lessons.Lesson.jsonl"])["contribution_id"] == lesson.pk


@scenes.scene
def departure(hosting):
    accounts_actions.grant_scope(
        user=User.objects.get(name="Checker"), offer=accounts_rules.ScopeOffer(hosting.limonest.place)
    )
    return actions.leave_group(
        commune=hosting.bron.place, user=hosting.bron.lead, address="Place", phone="04 65 71 00 00"
    )


def erase(days: int) -> int:
    with clock.freeze(clock.now() + timedelta(days=days)):
        return actions.erase_due()


def test_nothing_is_erased_before_the_day_or_during_an_emergency(hosting, departure):
    assert erase(59) == 0
    Departure.objects.update(erase_on=clock.today())
    mutual_aid.need(hosting.bron.place, "Mon voisin est inconscient et ne respire plus")
    assert (erase(0), RegisteredPerson.objects.count()) == (0, 2)


@scenes.scene
def before(hosting, departure):
    """Erase Bron, and return what Limonest held before."""
    neighbours_files = unzip(exports.stream_archive(hosting.limonest.place))
    Departure.objects.update(erase_on=clock.today())
    assert (actions.erase_due(), actions.erase_due()) == (1, 0)
    while jobs.process_outbox():
        pass
    update.purge_unused_terms()
    rebuild.merge_fts_segments()
    return neighbours_files


def test_an_erased_commune_can_join_again(hosting, before):
    bron = hosting.bron.place
    invitation = accounts_actions.invite_commune(by=hosting.group.lead, commune=bron, email="mairie@bron.example")
    user = accounts_actions.sign_up_with_invitation(invitation_id=invitation.pk, name="Mairie", password=None)
    urls = [reverse("moderation:queue"), "/t/bron/", reverse("plans:managed_plans", args=["bron"])]
    pages = [client_for(user).get(url) for url in urls]
    assert [(each.status_code, "[---]" in each.text) for each in pages] == [(200, False)] * 3
    assert not Departure.objects.exists()


def test_the_erasure_leaves_no_trace_and_spares_the_neighbours(hosting, before):
    # Her account has no link with the commune, and incoming SMS are the site's, which purges them after 30 days.
    assert set(canary.find_traces()) == {"accounts_user", "account_emailaddress", IncomingSms._meta.db_table}, (
        canary.find_traces()
    )
    after = unzip(exports.stream_archive(hosting.limonest.place))
    changing = {"manifest.json", "tables/territories.Territory.jsonl", "tables/accounts.User.jsonl"}
    assert [
        name for name in before if before[name] != after[name] and name not in changing and ".odt" not in name
    ] == []
    active = set(User.objects.filter(is_active=True).values_list("name", flat=True))
    assert active & {"Mayor", "Checker", hosting.bron.lead.name, hosting.group.lead.name} == {
        "Checker",
        hosting.group.lead.name,
    }
