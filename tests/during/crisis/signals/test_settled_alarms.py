"""News that a member records on a household's page ends what that page showed, and keeps the age of a search."""

from datetime import timedelta

from boucle.during.crisis.models import Signal
from boucle.during.crisis.open_items import ranking
from boucle.during.crisis.people import doors
from boucle.during.crisis.signals.actions import triage
from boucle.during.crisis.signals.actions.ingest import MessageDraft, ingest_messages
from boucle.during.crisis.workspace import queries as workspace_queries
from boucle.foundation.core import clock
from tests import scenes
from tests.during.crisis.people.news import helpers
from tests.factories import open_items
from tests.factories.lesson_pages import client_for
from tests.html_forms import submit

GILSON = {"name": "Gilson", "size": 2, "address": helpers.INSIDE, "phone": "+32470000155"}


@scenes.scene
def flood():
    return helpers.build_flood()


def open_page(crew, name):
    """Return a function that records a status with the form of the page as it is now."""
    member = client_for(crew.mayor)
    url = helpers.route(crew, "party", helpers.find(crew, name).pk)
    page = member.get(url)
    return lambda status: submit(member, page, status=status)


def list_rows(crew):
    groups = workspace_queries.load_handover(crew.room).groups
    return [row for row in ranking.rank_items(groups) if row.stored.case_id]


def test_a_family_that_is_recorded_as_gone_is_no_longer_to_rescue(flood):
    helpers.tell(flood, "danger", text="Le feu est dans le jardin", **GILSON)
    [row] = list_rows(flood)
    assert (row.label, row.item.person.title.partition(" · ")[0]) == ("À secourir", "Gilson, 2 personnes")
    open_page(flood, "Gilson")("left")
    assert (list_rows(flood), Signal.objects.get().is_open) == ([], False)


def test_words_that_the_page_did_not_show_stay_to_read_without_contradicting_its_state(flood):
    helpers.tell(flood, "danger", text="Le feu est dans le jardin", **GILSON)
    record = open_page(flood, "Gilson")
    signal = Signal.objects.get()
    [later] = ingest_messages(room=flood.room, drafts=[MessageDraft("Et le voisin ?", "sms")])
    signal.messages.model.objects.filter(pk=later.pk).update(signal=signal, case=helpers.find(flood, "Gilson"))
    record("left")
    assert helpers.find(flood, "Gilson").status == "left"
    assert [(row.label, row.item.title[:14]) for row in list_rows(flood)] == [("Danger signalé", "Et le voisin ?")]


def test_a_second_report_of_a_missing_person_rings_again_and_keeps_their_age(flood):
    start = clock.now()
    with clock.freeze(start):
        helpers.call(flood, "missing", name="Roger Simon", address=helpers.INSIDE)
    with clock.freeze(start + timedelta(hours=18)):
        open_page(flood, "Simon")("missing")
        [item] = open_items.list_items("party")
        assert (item.since, item.unattended_since) == (start, clock.now())


def test_the_handover_lists_a_household_once_although_a_team_is_on_its_way(flood):
    helpers.tell(flood, "danger", text="Coincés à l’étage", **GILSON)
    triage.assign_task(signal=Signal.objects.get(), user=flood.mayor, title="Y aller", to="Pompiers")
    assert [row.label for row in list_rows(flood)] == ["À secourir"]


def test_a_team_reads_rescues_before_lifts(flood):
    helpers.call(flood, "transport", name="Anne Dewez", address="Rue de la Fenderie 3")
    helpers.call(flood, "missing", **GILSON)
    found = doors.list_emergencies(flood.room.situation, [helpers.find(flood, "Gilson").street])
    assert [door.shown.case.status for door in found] == ["missing", "transport"]
