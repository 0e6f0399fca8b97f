"""Switch the standby laptop between its modes, and write the journal of its changes.

The modes are standby (copying the site), active (running the crisis) and returning (handing its changes back to the
site). Each switch can safely be run again after a power cut.
"""

import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path
from typing import Any

from django.conf import settings
from django.db import DatabaseError, transaction
from django.utils.translation import gettext as _

from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.models import AlertDispatch, AlertPush
from boucle.foundation.core import clock, ids
from boucle.foundation.lifecycle import jobs as lifecycle_jobs
from boucle.foundation.messages.enums import ErrorType as EmailError
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.open_items import actions as open_items_actions
from boucle.foundation.server import schema
from boucle.foundation.server.actions import sequences
from boucle.foundation.server.actions.settings import save_settings
from boucle.foundation.server.backups import archive, sqlite, staging
from boucle.foundation.server.models import StoredSetting
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.sms import backends
from boucle.foundation.sms.actions import enqueue, outcome, receive
from boucle.foundation.sms.backends.base import GatewayError
from boucle.foundation.sms.enums import ErrorType, Status
from boucle.foundation.sms.models import OutgoingSms
from boucle.standby.copies import actions as copies_actions
from boucle.standby.copies import tables
from boucle.standby.journals import envelope, policies
from boucle.standby.laptop import network, state
from boucle.standby.laptop.actions import backups, exchange, late_items
from boucle.standby.laptop.state import Mode, State
from boucle.standby.models import StandbyError

# The laptop's ids start this far above the site's, so its new rows can keep their ids when they are merged.
ID_GAP = 1_000_000


@contextmanager
def report_disk_errors() -> Iterator[None]:
    try:
        yield
    except (OSError, sqlite3.Error, DatabaseError, archive.BackupError) as error:
        message = _(
            "The laptop cannot write: its disk may be full (%(error)s). Nothing is lost. Free up space and try again."
        )
        raise StandbyError(message % {"error": getattr(error, "strerror", None) or error}) from error


@report_disk_errors()
def take_over() -> None:
    """Switch from standby to active: the last copy of the site becomes the laptop's database."""
    with state.lock("mode"), archive.temporary_folder(Path(settings.DATA)) as folder:
        current = state.load()
        if current.mode != Mode.STANDBY:
            return
        if not current.copy:
            raise StandbyError(_("This laptop has no copy of the site yet."))
        staged = folder / state.BASE_FILE
        own_settings = list(StoredSetting.objects.all())
        copies_actions.build_database(path=state.get_path(state.COPY_FILE), target=staged)
        if current.copy_version != tables.get_version():
            staging.migrate(staged)
        with staging.use_sqlite_file(staged), transaction.atomic():
            StoredSetting.objects.bulk_create(own_settings)
            for name, value, file in current.copy["settings"]:
                StoredSetting(name, value, tables.decode_bytes(file)).save()
            _fail_unsent_messages()  # the site may have sent these since the copy
            _reserve_ids()
            open_items_actions.rebuild()
        state.replace_durably(staged, state.get_path(state.BASE_FILE))
        sqlite.replace_database(state.get_path(state.BASE_FILE))
        save_origin(current)
        started = {"takeover": str(ids.uuid7()), "base": {**current.copy, "key": current.key}, "number": 1}
        started |= {"base_file": state.BASE_FILE, "series": "", "point": "", "exchanged_at": 0}
        late_items.delete_markers()
        state.change(mode=Mode.ACTIVE, acknowledged=0, outcome="", error="", **started)


def save_origin(current: State) -> None:
    """Save the laptop's current network URL, so that the links in SMS and QR codes point to it."""
    origin = next(iter(network.list_origins(current)), f"http://localhost:{current.port}")
    save_settings(values={stored_settings.LISTEN_ORIGIN: origin})


def connect_gateway() -> str:
    """Resume SMS sending and register the laptop's webhook with its gateway. Return the error message, or ""."""
    try:
        if backends.get_backend_name():
            outcome.resume_sending()
            receive.register_webhook()
    except GatewayError as error:
        return str(error)
    return ""


def _fail_unsent_messages() -> None:
    """Mark every unsent message as failed, so that it is never sent twice and staff see whom to phone."""
    AlertDispatch.objects.filter(finished_at=None).update(finished_at=clock.now())
    AlertPush.objects.filter(next_at__isnull=False).update(next_at=None, status=Status.FAILED)
    enqueue.fail_queued(OutgoingSms.objects.all(), ErrorType.EXPIRED)
    OutgoingEmail.objects.filter(next_at__isnull=False).update(next_at=None, taken_by="", error_type=EmailError.MESSAGE)


def _reserve_ids() -> None:
    for model in policies.list_handed_back_models():
        if model._meta.auto_field:
            sequences.advance_sequence(model, gap=ID_GAP)


@report_disk_errors()
def start_hand_back() -> None:
    with state.lock("mode"):
        if state.load().mode == Mode.ACTIVE:
            exchange.finish_steps()
            state.change(mode=Mode.RETURNING)


@report_disk_errors()
def write_journal() -> State:
    """Write the journal of the laptop's changes, unless it exists. The laptop must be in returning mode."""
    with state.lock("mode"):
        current = state.load()
        if current.mode != Mode.RETURNING:
            raise StandbyError(_("This laptop has nothing to hand back."))
        if not state.get_journal_path(current, current.number).exists():
            with state.lock("writers"):
                state.adopt_site_settings(current)
                while lifecycle_jobs.process_outbox() or dispatch.queue_next_chunks():
                    pass
                _fail_unsent_messages()
                exchange.write_journal(current, is_exchange=False)
        return current


def build_hand_back_file(current: State, numbers: range | None = None) -> bytes:
    """Return the signed file to merge on the site.

    By default it has every journal since the last complete exchange, so the latest file is enough.
    """
    paths = [state.get_journal_path(current, number) for number in numbers or range(1, current.number + 1)]
    return envelope.seal(b"".join(path.read_bytes() for path in paths), laptop=current.laptop, key=current.key)


@report_disk_errors()
def resume() -> None:
    """Make the laptop active again after it has started to hand back its changes.

    Later changes go into a new journal, because the site may already have merged the current one.
    """
    with state.lock("mode"):
        if state.load().mode == Mode.RETURNING:
            exchange.finish_steps()
            late_items.delete_markers()
            state.change(mode=Mode.ACTIVE, outcome="", error="")


def start_refill(*, base: Path, point: dict[str, Any]) -> None:
    """Start a new series from the site's restore point, so that the next journal has all that the site lost."""
    backups.back_up_database()
    with state.lock("mode"):
        current = exchange.finish_steps() if state.load().mode == Mode.ACTIVE else state.load()
        series = str(ids.uuid7())
        state.replace_durably(base, state.get_path(name := f"base-{series}.sqlite3"))
        abandoned = [*current.abandoned, [datetime.fromisoformat(current.since).timestamp(), point["restored_at"]]]
        state.change(base_file=name, series=series, number=1, acknowledged=0, point=point["uid"], abandoned=abandoned)
        state.get_path(current.base_file).unlink()


def return_to_standby(*, returned: State, message: str) -> None:
    """Switch to standby after the site has received the journals, and delete the files no longer needed.

    `returned` is the laptop's state when the journals were sent. Do nothing if the laptop has become active again after
    that.
    """
    with state.lock("mode"):
        current = state.load()
        if (current.mode, current.takeover, current.number) == (Mode.RETURNING, returned.takeover, returned.number):
            exchange.check_receipts(current, current.number)
            backups.back_up_database()  # now, so that the next takeover need not wait for it
            state.change(mode=Mode.STANDBY, outcome=message, is_site_behind=False)
            state.get_path(current.base_file).unlink()
            for path in Path(settings.DATA).glob("journal-*"):
                if current.series_id not in path.name:
                    path.unlink()


def upgrade_database() -> None:
    """Migrate the laptop's database to the installed version.

    Raise StandbyError if it has changes that the site lacks.
    """
    current = state.load()
    if current.mode == Mode.ACTIVE or (current.mode == Mode.RETURNING and current.acknowledged < current.number):
        raise StandbyError(
            _("This laptop holds data entered with another version of Boucle. Reinstall it, hand back, then upgrade.")
        )
    if current.mode == Mode.RETURNING:
        backups.back_up_database()
        state.change(mode=Mode.STANDBY, copy={})  # discard the copy, which is older than the takeover
    schema.migrate()
