"""`boucle demo`: seed the demo on first use, then serve it."""

from argparse import ArgumentParser
from typing import Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from boucle.demo import liege_basin, seed, villeurbanne
from boucle.foundation.core import progress
from boucle.foundation.lifecycle import jobs
from boucle.foundation.server import schema
from boucle.foundation.territories.basemap import loader, tilefile


class Command(BaseCommand):
    help = "Create the demo data on first use, then serve the demo."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--port", type=int, default=8000)
        parser.add_argument("--host", default="127.0.0.1")
        parser.add_argument("--only-make", action="store_true", help="create the data and exit")

    def handle(self, *args: Any, **options: Any) -> None:
        if not settings.BOUCLE["DEMO"]:
            raise CommandError(_("The demo has a database of its own. Run: make demo, or set BOUCLE_DEMO=1."))
        schema.migrate(on_progress=progress.print_to(self.stdout))
        if not seed.is_seeded():
            self.seed()
        if tilefile.get_basemap() is None:
            loader.load_basemap(seed.DATA_DIR / "streets.geojson.gz", lambda step, done, whole: None)
        seed.seed_participation(progress=self.stdout.write)
        villeurbanne.seed_cycle(progress=self.stdout.write)
        liege_basin.seed_all(progress=self.stdout.write)
        while jobs.process_outbox():
            pass
        self.print_introduction(options["host"], options["port"])
        if not options["only_make"]:
            call_command("serve", host=options["host"], port=options["port"])

    def seed(self) -> None:
        self.stdout.write("Communes, themes…")
        call_command("territories", "load", verbosity=0)
        call_command("themes", "load", verbosity=0)
        self.stdout.write("Fiches…")
        seed.seed_fiches(progress=self.stdout.write)

    def print_introduction(self, host: str, port: int) -> None:
        self.stdout.write("\n" + _("Open %(address)s and choose a role.") % {"address": f"http://{host}:{port}/"})
        self.stdout.write(_("Mail stays here: %(address)s") % {"address": f"http://{host}:{port}/mailbox/"} + "\n\n")
