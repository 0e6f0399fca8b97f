"""A restore keeps what was ended, from the database in place or from the journal beside the backups."""

from io import StringIO

import pytest
from allauth.account.adapter import get_adapter
from django.core.management import call_command

from boucle.commons.opendata.actions import keys
from boucle.commons.opendata.models import ApiKey
from boucle.during.crisis.alerts.subscribers.actions import subscriptions
from boucle.during.crisis.alerts.subscribers.queries import has_unsubscribed
from boucle.during.crisis.models import AlertSubscriber, LogEntry, Team
from boucle.during.crisis.teams.actions import teams
from boucle.during.mutual_aid.circles import actions as circles_actions
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import background, clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.rules import Principal
from boucle.foundation.personal_data import queries
from boucle.foundation.personal_data.actions import erasure
from boucle.foundation.personal_data.models import Ending
from boucle.foundation.server.backups import dump, journal, monitor, restore, state
from boucle.foundation.server.backups.archive import BackupError
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.models import OptOut
from boucle.foundation.territories.actions import set_group_access
from boucle.foundation.territories.enums import GroupAccess
from boucle.site.departures.actions import end_access
from boucle.together.consultations.enums import Access
from boucle.together.consultations.panel import actions as panel_actions
from tests import scenes
from tests.factories import consultations, contributions, groups, rooms
from tests.foundation.personal_data import canary
from tests.foundation.server.endings_helpers import undo_and_replay

STOPPED, RESUMED, LEFT = (f"+3363998000{each}" for each in "123")


@scenes.scene
def crew():
    made = rooms.crew()
    place = made.room.situation.territory
    canary.subscribe(place, made.mayor)
    for number, name in ((STOPPED, "Ana"), (RESUMED, "Léo"), (LEFT, "Noé")):
        canary.subscribe(place, made.mayor, name, number)
    canary.write_entry(made, f"Rappeler {canary.NAME} au {canary.PHONE}, puis Yves Brochard")
    return made


@pytest.mark.parametrize(
    ("name", "line", "subscribers"),
    [
        (canary.NAME, "Rappeler [---] au [---], puis Yves Brochard", 3),
        ("Yves Brochard", f"Rappeler {canary.NAME} au {canary.PHONE}, puis [---]", 4),  # he has no record
    ],
)
def test_an_erasure_is_repeated_from_hashes_alone(crew, name, line, subscribers):
    place = crew.room.situation.territory
    found = queries.find_person(place, name=name)
    chosen = [each.key for each in found.results]
    written = undo_and_replay(lambda: erasure.erase_person(territory=place, user=crew.mayor, found=found, keys=chosen))
    assert name.split()[-1].lower() not in written.lower()
    assert (LogEntry.objects.get(text__startswith="Rappeler").text, AlertSubscriber.objects.count()) == (
        line,
        subscribers,
    )


def test_a_stop_holds_unless_a_start_followed(crew):
    def act():
        receive.add_opt_out(number=STOPPED)
        receive.add_opt_out(number=RESUMED)
        receive.remove_opt_out(number=RESUMED)
        subscriptions.unsubscribe(AlertSubscriber.objects.filter(destination=LEFT))

    assert STOPPED not in undo_and_replay(act)
    assert OptOut.objects.get().number == STOPPED
    assert not AlertSubscriber.objects.filter(destination=LEFT).exists()


def test_a_stop_from_a_number_that_the_backup_lacks_keeps_it_out_of_imports(crew):
    assert "39980009" not in undo_and_replay(lambda: receive.add_opt_out(number="+33639980009"))
    assert has_unsubscribed("+33639980009")


def test_a_replaced_password_does_not_come_back(db):
    user = User.objects.create_user("ana@example.org", "one that has leaked")
    written = undo_and_replay(lambda: get_adapter().set_password(user, "a new password"))
    assert user.password not in written
    assert not User.objects.get(pk=user.pk).has_usable_password()


@pytest.mark.parametrize(("is_anonymous", "struck"), [(False, [False, True]), (True, [True])])
def test_leaving_a_panel_holds_unless_its_date_is_secret(db, is_anonymous, struck):
    row = consultations.consultation(access=Access.PANEL, is_anonymous=is_anonymous)
    leaving, removed = consultations.invited(row)

    def act():
        panel_actions.opt_out(panellist=leaving.panellist)
        panel_actions.remove_panellist(panellist=removed.panellist, user=consultations.facilitator(row))

    undo_and_replay(act)
    assert [each.is_struck for each in row.panel.exclude(left_on=None)] == struck


def test_somebody_removed_from_a_circle_stays_out(crew):
    circle, _secret = circles_actions.create_circle(territory=crew.room.situation.territory, name="Rue", nickname="Lou")
    moderator = circle.members.get()
    member = circle.members.create(nickname="Max", secret_hash="x", joined_at=clock.now())
    undo_and_replay(lambda: circles_actions.remove_member(member=member, by=moderator))
    circle.refresh_from_db()
    assert (circle.members.get(), circle.needs_approval) == (moderator, True)


def test_ended_access_keys_and_links_stay_ended(crew):
    team = teams.assign_streets(room=crew.room, user=crew.mayor, name="Voirie", streets=[])
    ApiKey.objects.create(name="Portail", territory=team.situation.territory, secret_hash="x", created_at=clock.now())
    listing = contributions.contribution(State.PROPOSED)

    def act():
        end_access(by=crew.mayor, user=crew.checker)
        reduced = crew.press.scopes.get()
        accounts_actions.update_scope(by=crew.mayor, scope=reduced, rights=frozenset({Right.SEE}), is_deputy=False)
        accounts_actions.erase_account(user=crew.phone)
        teams.replace_link(team=team, user=crew.mayor)
        keys.revoke_key(name="Portail")
        lifecycle_actions.erase(contribution=listing, by=Principal(author_of=listing.uid))

    undo_and_replay(act)
    listing.refresh_from_db()
    assert (crew.checker.scopes.count(), Team.objects.get().link_key, listing.title) == (0, "", "")
    assert User.objects.get(pk=crew.press.pk).is_observer
    assert not User.objects.get(pk=crew.phone.pk).is_active
    assert ApiKey.objects.get().revoked_at is not None


def test_a_village_that_took_its_names_back_keeps_them(db):
    village = groups.hosting(GroupAccess.ACT).bron.place
    undo_and_replay(lambda: set_group_access(commune=village, access=GroupAccess.FIGURES))
    village.refresh_from_db()
    assert village.group_access == GroupAccess.FIGURES


@pytest.fixture
def backup(transactional_db, tmp_path):
    """It has an administrator, who is then removed."""
    User.objects.create_superuser("ana@example.org")
    dump.create_backup(target=tmp_path / "copy.tar.gz")
    accounts_actions.set_administrator(user=User.objects.get(), is_administrator=False)
    return tmp_path / "copy.tar.gz"


def lose_the_server():
    Ending.objects.all().delete()
    User.objects.update(joined_at=clock.now())


def test_the_database_in_place_needs_no_journal(backup):
    restored = restore.restore_backup(source=backup)
    assert (restored.unchecked_since, restored.replayed) == (None, 1)
    warning = state.diagnose_restore().what
    assert "alerte" in warning and "STOP" not in warning
    assert not User.objects.get().is_staff


def test_a_new_server_reads_the_journal_and_refuses_a_truncated_one(backup, settings, tmp_path):
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": str(tmp_path)}
    monitor.start_journal_if_due()
    background.join_all()
    path = journal.build_path(tmp_path)
    written_at = journal.read_file(tmp_path).written_at
    lose_the_server()
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": ""}
    settings.SECRET_KEY = "the key of a new installation"
    settings.DATA = tmp_path
    whole = path.read_text()
    path.write_text(whole[:-9])
    with pytest.raises(BackupError, match="tronqué"):
        restore.restore_backup(source=backup)
    path.write_text(whole)
    assert restore.restore_backup(source=backup).unchecked_since == written_at
    assert not User.objects.get().is_staff


def test_without_a_journal_staff_are_told_what_to_check(backup, client):
    lose_the_server()
    output = StringIO()
    call_command("restore", backup, "--yes", stdout=output)
    warning = state.diagnose_restore().what
    assert "STOP" in warning and warning in output.getvalue()
    stored_settings.refresh()
    client.force_login(User.objects.get())
    assert "STOP" in client.get("/account/", follow=True).text
    client.post("/state/", {"restore_checked": 1})
    assert "STOP" not in client.get("/account/", follow=True).text
