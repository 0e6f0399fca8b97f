"""The worker's care of backups: it writes the journal, rehearses a restore, and reports a problem."""

from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

from django.conf import settings
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import background, clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.messages.actions.notifier import Email, notify
from boucle.foundation.personal_data.models import Ending
from boucle.foundation.server.backups import age, dump, failures, journal, restore, retention, state
from boucle.foundation.server.models import StoredSetting
from boucle.foundation.territories.models import Territory

JOURNAL_SECONDS = 10
JOURNAL_THREAD = "journal"
REHEARSAL_INTERVAL = timedelta(days=7)

_written: dict[Path, tuple[int, datetime]] = {}  # how many endings this process last wrote there, and when


def start_journal_if_due() -> None:
    """In a thread, because the backups' disk may be a network share that hangs."""
    folder = retention.get_backup_folder()
    if folder is None or background.is_running(JOURNAL_THREAD) or not User.objects.exists():
        return
    count = Ending.objects.count()
    last_count, last_at = _written.get(folder, (None, clock.now()))
    if count != last_count or abs(clock.now() - last_at) > journal.REFRESH_INTERVAL:
        _written[folder] = (count, clock.now())
        background.start(
            JOURNAL_THREAD, lambda: failures.attempt(failures.JOURNAL, partial(journal.write_file, folder))
        )


def check_backups() -> None:
    is_running = background.is_running(retention.THREAD_NAME)
    if is_running or failures.load():  # a backup that is only old is about to be tried again
        _notify_administrators()
    if is_running or retention.start_if_due():
        return
    latest = next(iter(state.list_nightly()), None)
    if latest and _is_rehearsal_due(latest):
        background.start(retention.THREAD_NAME, partial(_rehearse, latest))


def _is_rehearsal_due(latest: retention.Backup) -> bool:
    """Once a week, and with each new backup after a failure."""
    tried = state.get_rehearsed()
    wait = timedelta() if failures.REHEARSAL in failures.load() else REHEARSAL_INTERVAL
    return tried is None or latest.made_at - tried > wait


def _rehearse(backup: retention.Backup) -> None:
    work = partial(restore.rehearse, source=backup.path)
    if age.is_encrypted(backup.path):
        backup = retention.Backup(retention.build_backup_path(retention.NIGHTLY), retention.NIGHTLY, clock.now())
        work = partial(_rehearse_new_backup, backup.path)
    failures.attempt(failures.REHEARSAL, work)
    StoredSetting.objects.update_or_create(name=state.REHEARSED, defaults={"value": backup.made_at.isoformat()})


def _rehearse_new_backup(path: Path) -> None:
    """The server cannot open its encrypted backups, so make one that also opens with a key that is never stored."""
    private_key, public_key = age.generate_keys()
    dump.create_backup(target=path, also_for=[public_key])
    restore.rehearse(source=path, keys=[private_key])


@site_language()
def _notify_administrators() -> None:
    """Once a day."""
    problem = state.find_problem()
    place = Territory.objects.open().first() if problem else None
    if problem and place:
        notify(
            to=User.objects.filter(is_staff=True, is_active=True),
            key=f"backups:{clock.today()}",
            territory=place,
            text=f"{problem.what}\n\n{problem.remedy}",
            email=Email(subject=_("The backups of %(site)s need attention") % {"site": settings.ORIGIN}),
        )
