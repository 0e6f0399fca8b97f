"""What staff see once the site and the laptop have their rows together."""

import sqlite3
from contextlib import closing
from datetime import timedelta
from uuid import uuid4

import pytest
from django.urls import reverse

from boucle.during.cases.actions.picks import Pick
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseKind, CaseStatus, StatusSource
from boucle.during.crisis.enums import EntryKind, Origin
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Message, Shelter, Stay
from boucle.during.crisis.people.actions import new_cases
from boucle.during.crisis.shelters.actions import register
from boucle.during.crisis.signals.actions import ingest
from boucle.foundation.core import clock
from boucle.foundation.open_items import actions as open_items_actions
from boucle.foundation.open_items.models import Item
from boucle.foundation.server.actions.restores import mark_restored
from boucle.foundation.server.backups import state
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.standby.journals import changes
from boucle.standby.journals.actions import reconcile, repair
from boucle.standby.journals.actions.rows import Merge
from boucle.standby.laptop.actions import exchange
from boucle.standby.models import RestorePoint
from boucle.standby.restores import actions
from tests import scenes
from tests.during.crisis.people import town


@scenes.scene
def crew():
    return town.build()


def test_staff_wait_for_the_laptop_then_are_told_of_the_time_that_neither_side_holds(crew, client):
    made_at = clock.now() - timedelta(hours=5)
    mark_restored(made_at=made_at)
    actions.create_point(made_at=made_at, has_laptop=True)
    assert "Connectez d’abord" in state.diagnose_restore().what
    actions.end_refill(point=RestorePoint.objects.get().uid, copied_at=clock.now() - timedelta(hours=1))
    stored_settings.refresh()
    client.force_login(crew.mayor)
    page = client.get(reverse("crisis:board", args=[crew.room.pk])).text
    assert 'id="restored"' not in page
    assert "demandes d’aide envoyées" in client.get(reverse("crisis:open_items"), follow=True).text


def test_a_territorys_revision_alone_is_not_a_change_to_send(tmp_path):
    columns = ", ".join(f'"{each.column}"' for each in Territory._meta.concrete_fields)
    for revision, name in enumerate(["Bron", "Bron-Parilly"]):
        with closing(sqlite3.connect(tmp_path / name)) as database, database:
            database.execute(f"CREATE TABLE territories_territory ({columns})")
            rows = [(1, "Lyon", revision), (2, name, revision)]
            database.executemany("INSERT INTO territories_territory (id, name, revision) VALUES (?, ?, ?)", rows)
    [(_label, old, _new)] = changes.iter_differences(tmp_path / "Bron-Parilly", tmp_path / "Bron", [Territory])
    assert old["name"] == "Bron"


@pytest.mark.parametrize(("was_apart", "present"), [(True, 2), (False, 4)])
def test_an_arrival_picked_on_both_sides_counts_once(crew, was_apart, present):
    draft = new_cases.CaseDraft(kind=CaseKind.HOUSEHOLD, name="Famille Dethier", size=4)
    report = Report(source=StatusSource.STAFF, status=CaseStatus.HELP, user=crew.mayor)
    case = new_cases.add_case(situation=crew.room.situation, draft=draft, report=report, form_key=uuid4())
    for _side in range(2):
        drafts = [register.HouseholdDraft("Famille Dethier", 2)]
        register.check_in(
            shelter=Shelter.objects.get(), user=crew.mayor, drafts=drafts, form_key=uuid4(), pick=Pick(case_id=case.pk)
        )
    on_laptop, on_site = Stay.objects.all()
    merge = Merge({})
    merge.applied = [changes.Change(Stay, None, changes.load_row(Stay, on_laptop.pk))]
    reconcile.reconcile(merge, on_site.arrived_at if was_apart else on_laptop.arrived_at)
    case.refresh_from_db()
    assert (Shelter.objects.get().occupancy, case.status, case.headcount) == (present, CaseStatus.HELP, 4)


@pytest.mark.only_on("sqlite", reason="the laptop runs on SQLite")
def test_a_row_that_the_site_changed_updates_the_laptops_open_items(crew):
    entries.create_entry(room=crew.room, draft=entries.EntryDraft("Où est le car ?", kind=EntryKind.QUESTION))
    open_items_actions.rebuild()
    assert Item.objects.filter(kind="log_entry").exists()
    old = changes.load_row(Situation, crew.room.pk)
    closed = old | {"closed_at": clock.now(), "closed_by_id": crew.mayor.pk}
    exchange._rebase([changes.format_change(changes.Change(Situation, old, closed))], [], {})
    assert not Item.objects.filter(kind="log_entry").exists()


def test_a_signal_whose_message_moved_is_recounted(crew):
    texts = ("Le pont bouge", "Un arbre est tombé sur la route de Grimaud")
    ingest.ingest_messages(room=crew.room, drafts=[ingest.MessageDraft(each, Origin.RESIDENT) for each in texts])
    moved, other = Message.objects.all()
    old = changes.load_row(Message, moved.pk)
    merge = Merge({})
    merge.apply_all([changes.Change(Message, old, old | {"signal_id": other.signal_id})])
    repair.repair_derived_data(merge)
    assert (moved.signal.messages_count, other.signal.messages_count) == (0, 2)
