"""`boucle box`: run this computer as the site's standby laptop."""

from argparse import ArgumentParser, BooleanOptionalAction
from pathlib import Path
from threading import Thread
from typing import Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.db import connection
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.server import schema
from boucle.foundation.server.actions import bootstrap
from boucle.foundation.server.backups import tables
from boucle.standby import launcher
from boucle.standby.journals.actions import receive
from boucle.standby.laptop import jobs, state
from boucle.standby.laptop.actions import modes
from boucle.standby.models import StandbyError


class Command(BaseCommand):
    help = "Run this computer as the site's standby laptop. Everything else is done in its browser."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--host", default="0.0.0.0", help="by default, every network of the laptop")
        parser.add_argument("--port", type=int, default=state.DEFAULT_PORT)
        parser.add_argument(
            "--launcher",
            action=BooleanOptionalAction,
            help="add it to the applications and start it at sign-in; by default, on a desktop",
        )
        parser.add_argument("--open", action="store_true", help="open its page; if it is already running, do only that")
        parser.add_argument("--receive", type=Path, metavar="FILE", help="on the site: merge a hand-back file and exit")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            if options["receive"]:
                self.receive_file(options["receive"])
            else:
                self.run_laptop(options["host"], options["port"], installs=options["launcher"], opens=options["open"])
        except StandbyError as error:
            raise CommandError(str(error)) from error

    def receive_file(self, path: Path) -> None:
        if not path.is_file():
            raise StandbyError(_("There is no file %(path)s.") % {"path": path})
        self.stdout.write(receive.format_outcome(*receive.receive_file(file=path.read_bytes())))

    def run_laptop(self, host: str, port: int, *, installs: bool | None, opens: bool) -> None:
        url = f"http://localhost:{port}{reverse('standby:laptop')}"
        if opens and launcher.is_listening(port):
            launcher.open_when_ready(url, port)
            return
        if connection.vendor != "sqlite" or settings.SECURE or (not state.is_laptop() and tables.has_user_data()):
            message = _(
                "%(folder)s belongs to a site. Give the standby laptop an empty folder of its own with BOUCLE_DATA."
            )
            raise StandbyError(message % {"folder": settings.DATA})
        state.change(host=host, port=port)
        if not bootstrap.has_tables():
            schema.migrate()
        elif not tables.is_current_version(tables.get_applied_migrations()):
            modes.upgrade_database()
        jobs.configure_process()
        if launcher.has_desktop() if installs is None else installs:
            files = ", ".join(map(str, launcher.install(settings.DATA, host, port)))
            self.stdout.write(_("It now starts with this computer. To undo that, delete %(files)s.") % {"files": files})
        if opens:
            Thread(target=launcher.open_when_ready, args=(url, port), daemon=True).start()
        self.stdout.write(
            _("Leave this window open, and open this page in the laptop’s browser: %(url)s") % {"url": url}
        )
        self.stdout.flush()
        call_command("serve", host=host, port=port, workers=1, threads=8)
