"""`boucle addresses load`: import national address files for geocoding."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import progress
from boucle.foundation.core.isolation import IsolationError
from boucle.foundation.territories.addresses import actions as addresses_actions
from boucle.foundation.territories.addresses import files

MAX_LISTED_COMMUNES = 5


class Command(BaseCommand):
    help = "Load national address files for local geocoding."

    def add_arguments(self, parser: ArgumentParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True, metavar="VERB")
        load = verbs.add_parser("load", help="load files of the Base Adresse Nationale (France) or of BeSt (Belgium)")
        load.add_argument("files", nargs="+", type=Path, metavar="FILE")
        load.add_argument("--force", action="store_true", help="load even if a commune loses most of its streets")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            report = addresses_actions.load_addresses(
                paths=options["files"],
                on_progress=self.print_progress,
                on_refresh=progress.print_to(self.stdout),
                may_lose_streets=options["force"],
            )
        except IsolationError as error:
            raise CommandError(_(error.message)) from None
        except addresses_actions.LostStreetsError as error:
            raise CommandError(str(error)) from None
        except files.AddressFileError as error:
            raise CommandError(_format_file_error(error)) from None
        except addresses_actions.NoKnownCommuneError as error:
            raise CommandError(
                _(
                    "Nothing was loaded: no commune of this file is known here (%(names)s). Is it the file of your"
                    " department? If it is, run first: boucle territories load"
                )
                % {"names": ", ".join(error.names) or "–"}
            ) from None
        self.stdout.write(
            _("Loaded: addresses %(addresses)d, streets %(streets)d, communes %(communes)d.") % vars(report)
        )
        self.print_details(report)

    def print_details(self, report: addresses_actions.ImportReport) -> None:
        if report.lost:
            self.stdout.write(report.describe_lost())
        if report.without_point:
            message = ngettext(
                "%(count)d address has no position in the file: it is found by its street.",
                "%(count)d addresses have no position in the file: they are found by their streets.",
                report.without_point,
            )
            self.stdout.write(message % {"count": report.without_point})
        for old, new in sorted(report.merged.items())[:MAX_LISTED_COMMUNES]:
            self.stdout.write(_("%(old)s is now part of %(new)s: its addresses are there.") % {"old": old, "new": new})
        if report.unknown:
            names = ", ".join(name for name, _count in report.unknown.most_common(MAX_LISTED_COMMUNES))
            count = report.unknown.total()
            message = ngettext(
                "%(count)d address was skipped: its commune is unknown here (%(names)s).",
                "%(count)d addresses were skipped: their communes are unknown here (%(names)s).",
                count,
            )
            self.stdout.write(message % {"count": count, "names": names})

    def print_progress(self, rows: int) -> None:
        self.stdout.write(_("%(count)d addresses read…") % {"count": rows})
        self.stdout.flush()


def _format_file_error(error: files.AddressFileError) -> str:
    messages = {
        "missing": _("There is no file %(path)s."),
        "empty": _("The file %(path)s is empty."),
        "damaged": _("The file %(path)s is corrupt or incomplete: download it again."),
        "several": _("The file %(path)s contains several lists: unzip it and load them one at a time."),
        "columns": _(
            "The file %(path)s is not an address list. Use adresses-NN.csv.gz from the Base Adresse Nationale "
            "(France) or openaddress-….zip from BeSt (Belgium)."
        ),
    }
    return messages[error.reason] % {"path": error.path}
