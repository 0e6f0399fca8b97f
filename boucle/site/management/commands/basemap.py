"""`boucle basemap`: load or remove the street map."""

import time
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from boucle.foundation.core.isolation import IsolationError
from boucle.foundation.territories.basemap import extract, loader, sharing, tilefile
from boucle.foundation.territories.enums import Dataset
from boucle.site.setup.datasets.actions import queue

PROGRESS_INTERVAL_SECONDS = 2.0


class Command(BaseCommand):
    help = "Build the street basemap from an OpenStreetMap extract, and suggest its places."

    def add_arguments(self, parser: ArgumentParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True, metavar="VERB")
        load = verbs.add_parser("load", help="build the basemap of the open territories, replacing the current one")
        load.add_argument("file", type=Path, metavar="EXTRACT.osm.pbf")
        verbs.add_parser("remove", help="delete the basemap; maps then show borders only")

    def handle(self, *args: Any, **options: Any) -> None:
        getattr(self, options["verb"])(options)

    def load(self, options: dict[str, Any]) -> None:
        path: Path = options["file"]
        self.printed_at = time.monotonic()
        try:
            path.open("rb").close()
            count = loader.load_basemap(path, self.print_progress)
        except OSError as error:
            params = {"path": error.filename or path, "why": error.strerror}
            raise CommandError(_("The file %(path)s cannot be read: %(why)s.") % params) from None
        except IsolationError as error:
            raise CommandError(_(error.message)) from None
        except extract.InvalidExtractError:
            raise CommandError(
                _("%(path)s is not a complete OpenStreetMap extract (.osm.pbf or .osm). The map is unchanged.")
                % {"path": path}
            ) from None
        except loader.OutsideTerritoryError:
            raise CommandError(
                _("%(path)s contains no streets in the territories open here. The map is unchanged.") % {"path": path}
            ) from None
        size = tilefile.get_path().stat().st_size / 1e6
        self.stdout.write(_("Streets loaded: %(count)d tiles, %(size).1f MB.") % {"count": count, "size": size})
        if summary := queue.reuse_extract(path=path, loaded=Dataset.STREETS, on_progress=self.stdout.write):
            self.stdout.write(f"{Dataset.PLACES.label}. {summary}")

    def print_progress(self, step: str, done: int, whole: int) -> None:
        if time.monotonic() - self.printed_at < PROGRESS_INTERVAL_SECONDS:
            return
        self.printed_at = time.monotonic()
        if step == "read":
            self.stdout.write(_("Reading: %(done)d objects") % {"done": done})
        else:
            self.stdout.write(_("Drawing: %(share)d %%") % {"share": 100 * done // whole})
        self.stdout.flush()

    def remove(self, options: dict[str, Any]) -> None:
        tilefile.get_path().unlink(missing_ok=True)
        sharing.publish()
        self.stdout.write(_("Maps now show only commune borders."))
