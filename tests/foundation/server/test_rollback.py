"""Rolling back to 0.6 keeps erasures, the next upgrade applies what it skipped, and a restore counts its failures."""

import errno
from io import StringIO

import pytest
from django.core.management import call_command
from django.db import transaction
from django.urls import reverse

from boucle.during.crisis.models import AlertSubscriber
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.personal_data import queries
from boucle.foundation.personal_data.actions import endings, erasure
from boucle.foundation.personal_data.models import Ending
from boucle.foundation.server.backups import dump, journal, state
from boucle.foundation.server.queries import stored_settings
from tests.factories import rooms
from tests.foundation.personal_data import canary
from tests.html_forms import submit


def erase(crew):
    place = crew.room.situation.territory
    found = queries.find_person(place, phone=canary.PHONE)
    erasure.erase_person(territory=place, user=crew.mayor, found=found, keys=[each.key for each in found.results])


def run(*command):
    output = StringIO()
    call_command(*command, stdout=output)
    return output.getvalue()


@pytest.fixture
def folder(settings, tmp_path):
    settings.BOUCLE = {**settings.BOUCLE, "BACKUP_DIR": str(tmp_path), "MAINTENANCE": tmp_path / "maintenance"}
    return tmp_path


def test_an_erasure_that_waits_has_a_line_in_the_shape_that_the_previous_release_replays(db, folder):
    crew = rooms.crew()
    canary.subscribe(crew.room.situation.territory, crew.mayor)
    canary.call(crew, is_urgent=True)
    erase(crew)
    journal.write_file(folder)
    lines = [each.content for each in journal.read_file(folder).endings.values() if each.kind == "erasure"]
    [line] = [each for each in lines if set(each) == {"territory", "rows", "masked"}]
    assert {"subscriber", "caller"} <= set(line["rows"])


def test_an_upgrade_applies_once_what_the_previous_release_skipped(db, folder):
    crew = rooms.crew()
    canary.subscribe(crew.room.situation.territory, crew.mayor)
    with transaction.atomic():
        erase(crew)
        journal.write_file(folder)
        transaction.set_rollback(True)
    assert "\xa0: 1." in run("upgrade")
    assert not AlertSubscriber.objects.exists()
    assert run("upgrade").splitlines() == ["La base de données est à jour."]


def test_an_upgrade_says_that_the_journal_is_damaged(db, folder):
    journal.build_path(folder).write_text("cut")
    assert "tronqué" in run("upgrade")


def test_a_restore_says_how_many_endings_it_could_not_apply(transactional_db, folder, client):
    user = User.objects.create_superuser("ana@example.org")
    dump.create_backup(target=folder / "copy.tar.gz")
    endings.record("from a later release")
    endings.record("from a later release")
    sentence = "n’ont pas pu être réappliqués\xa0: 2."
    assert sentence in run("restore", folder / "copy.tar.gz", "--yes")
    stored_settings.refresh()
    client.force_login(user)
    assert sentence in client.get("/state/").text
    submit(client, "/state/", "Tout est vérifié")
    assert state.diagnose_restore().level == "ok"


def test_a_restore_names_the_journal_that_it_lacks(transactional_db, folder):
    User.objects.create_superuser("ana@example.org")
    dump.create_backup(target=folder / "copy.tar.gz")
    Ending.objects.all().delete()
    User.objects.update(joined_at=clock.now())
    assert journal.build_path(folder).name in run("restore", folder / "copy.tar.gz", "--yes")


def test_a_backup_on_demand_that_fails_says_so(db, folder, client, monkeypatch):
    def refuse(**kwargs):
        raise OSError(errno.EROFS, "Read-only file system")

    monkeypatch.setattr(dump, "create_backup", refuse)
    client.force_login(User.objects.create_superuser("ana@example.org"))
    assert "La sauvegarde a échoué." in submit(client, reverse("site:backups"), "Sauvegarder", follow=True).text
