"""`boucle demo`: seed what the tour needs, serve it, and seed the rest meanwhile."""

import multiprocessing
import os
import signal
import time
from argparse import ArgumentParser
from collections.abc import Iterable
from typing import Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.db import connections
from django.utils.translation import gettext as _

from boucle.demo import seed, story
from boucle.foundation.core import progress, write_lock
from boucle.foundation.server import schema
from boucle.foundation.server.queries import health
from boucle.foundation.territories.basemap import loader, tilefile

POLL_SECONDS = 0.25


class Command(BaseCommand):
    help = "Create the demo data on first use, then serve the demo."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--port", type=int, default=8000)
        parser.add_argument("--host", default="127.0.0.1")
        parser.add_argument("--only-make", action="store_true", help="create the data and exit")

    def handle(self, *args: Any, **options: Any) -> None:
        if not settings.BOUCLE["DEMO"]:
            raise CommandError(_("The demo has a database of its own. Run: make demo, or set BOUCLE_DEMO=1."))
        host = options["host"]
        port = options["port"]
        self.print_line = progress.print_to(self.stdout)
        schema.migrate(on_progress=self.print_line)
        if story.has_other_data():
            message = _("This demo comes from an earlier version. Delete %(folder)s to get the current one.")
            self.print_line(message % {"folder": settings.DATA})
        if options["only_make"]:
            self.seed(story.PARTS)
            _load_streets()
            story.run_queued_jobs()
            return
        self.seed_in_child(story.FIRST_PARTS)
        self.print_introduction(host, port)
        connections.close_all()  # a forked process must open its own
        seeder = multiprocessing.get_context("fork").Process(
            target=self.seed_while_serving, args=[os.getpid()], name="seeder", daemon=True
        )
        seeder.start()
        call_command("serve", host=host, port=port)

    def seed(self, parts: Iterable[story.Part]) -> None:
        for part in story.list_missing(parts):
            position = {"done": story.PARTS.index(part) + 1, "total": len(story.PARTS)}
            self.print_line(_("Demo data: %(done)d of %(total)d") % position)
            story.seed_part(part)

    def seed_in_child(self, parts: Iterable[story.Part]) -> None:
        """Seeding prints plans, and Typst would then hang in every process forked from this one."""
        connections.close_all()
        child = multiprocessing.get_context("fork").Process(target=self.seed, args=[parts], daemon=True)
        child.start()
        child.join()
        if child.exitcode:
            raise SystemExit(1)

    def seed_while_serving(self, server_pid: int) -> None:
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # the server handles Ctrl-C, and ends this process as it exits
        write_lock.enable_write_pauses()
        _load_streets()
        # The server and then its worker write to the database as they start, and must not wait for a part.
        while os.getppid() == server_pid and not health.is_worker_alive():
            time.sleep(POLL_SECONDS)
        missing = story.list_missing()
        for part in missing:
            if os.getppid() != server_pid:
                return
            story.seed_part(part)
            story.run_queued_jobs()  # the worker is slow while it computes the domino effects
        if missing:
            self.print_line(_("The demo is complete."))

    def print_introduction(self, host: str, port: int) -> None:
        self.print_line("\n" + _("Open %(address)s and choose a role.") % {"address": f"http://{host}:{port}/"})
        self.print_line(_("Mail stays here: %(address)s") % {"address": f"http://{host}:{port}/mailbox/"} + "\n\n")


def _load_streets() -> None:
    if tilefile.get_basemap() is None:
        loader.load_basemap(seed.DATA_DIR / "streets.geojson.gz", lambda step, done, whole: None)
