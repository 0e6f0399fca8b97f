"""`boucle territories`: load lists and borders, create basins, open and search territories."""

from argparse import ArgumentParser
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.files.engine import geojson
from boucle.foundation.territories import actions, data, queries
from boucle.foundation.territories.models import Territory

MAX_LISTED_LABELS = 20


class Command(BaseCommand):
    help = "Load communes and borders, define basins, open a territory or search for a place."

    def add_arguments(self, parser: ArgumentParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True, metavar="VERB")
        load = verbs.add_parser("load", help="load the shipped lists of territories")
        load.add_argument("--country", nargs="+", default=list(data.COUNTRIES), metavar="CODE")
        load.add_argument("--departments", type=lambda text: text.split(","), default=[], metavar="19,23,87")
        outlines = verbs.add_parser("outlines", help="load borders from a GeoJSON file")
        outlines.add_argument("file", type=Path)
        opening = verbs.add_parser("open", help="open a territory, giving it a home page")
        opening.add_argument("code")
        basin = verbs.add_parser("basin", help="group communes that share a risk: their codes, or their parents' codes")
        basin.add_argument("name")
        basin.add_argument("codes", nargs="+", metavar="code")
        find = verbs.add_parser("find", help="list the communes that match a text")
        find.add_argument("text", nargs="+")

    def handle(self, *args: Any, **options: Any) -> None:
        getattr(self, options["verb"])(options)

    def load(self, options: dict[str, Any]) -> None:
        departments = [code.strip().upper() for code in options["departments"] if code.strip()]
        try:
            places = data.list_places(countries=[code.upper() for code in options["country"]], departments=departments)
        except data.UnknownCodeError as error:
            raise CommandError(_("The lists do not contain “%(code)s”.") % {"code": error}) from None
        report = actions.load_territories(places=places)
        self.stdout.write(
            _("%(added)d territories added, %(changed)d changed, %(unchanged)d unchanged.") % vars(report)
        )

    def outlines(self, options: dict[str, Any]) -> None:
        report = actions.import_outlines(features=_read_features(options["file"]))
        for line, labels in (
            (_("%(count)d borders loaded."), report.drawn),
            (_("%(count)d were not valid and have been repaired: %(labels)s"), report.repaired),
            (_("%(count)d belong to no known territory: %(labels)s"), report.unknown),
            (_("%(count)d are not areas in degrees and were skipped: %(labels)s"), report.refused),
            (_("%(count)d appear twice; the first was kept: %(labels)s"), report.doubled),
        ):
            if labels or labels is report.drawn:
                self.stdout.write(line % {"count": len(labels), "labels": _format_labels(labels)})
        if not report.drawn:
            raise CommandError(_("No border of this file belongs to a known territory."))

    def open(self, options: dict[str, Any]) -> None:
        territory = actions.open_territory(territory=_get_territory(options["code"]))
        self.stdout.write(_("%(name)s is open: /t/%(slug)s/") % vars(territory))

    def basin(self, options: dict[str, Any]) -> None:
        communes = list(
            {
                territory.pk: territory
                for code in options["codes"]
                for territory in queries.list_communes(_get_territory(code))
            }.values()
        )
        try:
            basin = actions.save_basin(name=options["name"], communes=communes)
        except actions.InvalidBasinError:
            raise CommandError(_("A basin has a name and groups communes.")) from None
        self.stdout.write(
            _("%(name)s groups %(count)d communes; its code is %(code)s.")
            % {"name": basin.name, "count": len(communes), "code": basin.code}
        )

    def find(self, options: dict[str, Any]) -> None:
        result = queries.search_places(" ".join(options["text"]))
        for candidate in result.candidates:
            territory = candidate.territory
            postal = " ".join(candidate.postal_codes)
            self.stdout.write(f"{territory.code}\t{territory.name}\t{candidate.department}\t{postal}")
        if not result.candidates:
            raise CommandError(_("No commune has this name."))


def _read_features(path: Path) -> list[dict[str, Any]]:
    try:
        return list(geojson.read_features(path))
    except OSError as error:
        raise CommandError(
            _("The file %(path)s cannot be read: %(why)s.") % {"path": path, "why": error.strerror}
        ) from None
    except TranslatableError as error:
        raise CommandError(f"{path}: {_(error.message)}") from None


def _get_territory(code: str) -> Territory:
    territory = queries.find_by_code(code.strip()) or queries.find_by_slug(code.strip())
    if territory is None:
        raise CommandError(
            _("No territory has the code “%(code)s”. Load the lists first: boucle territories load") % {"code": code}
        )
    return territory


def _format_labels(labels: Sequence[str]) -> str:
    more = len(labels) - MAX_LISTED_LABELS
    return "; ".join(labels[:MAX_LISTED_LABELS]) + (f" … (+{more})" if more > 0 else "")
