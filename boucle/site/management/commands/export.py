"""`boucle export`: write the public pages as plain files."""

import logging
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.utils.translation import gettext as _

from boucle.foundation.core.languages import site_language
from boucle.foundation.server.actions import static_files
from boucle.foundation.server.backups import archive
from boucle.foundation.server.queries import static_copy
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories import queries as territories_queries
from boucle.site.static_copy import exports, folder
from boucle.site.static_copy.crawler import ExportError


class Command(BaseCommand):
    help = "Write a territory's public pages as plain files, for an outage or an archive."

    def add_arguments(self, parser: CommandParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True)
        site = verbs.add_parser("site", help="create or update a copy")
        site.add_argument("territory", metavar="TERRITORY", help="code or slug of an open territory")
        site.add_argument("folder", metavar="DIR", type=Path)
        site.add_argument("--situation", default="", metavar="SLUG", help="archive only this closed situation")
        refresh = verbs.add_parser("refresh", help="update the copy in BOUCLE_STATIC_COPY, as the worker does")
        refresh.add_argument("--alerts", action="store_true", help="only the home pages and the alerts")
        refresh.add_argument("--emergency-page", action="store_true", help="only the page of numbers to call")

    def handle(self, *args: Any, **options: Any) -> None:
        logging.getLogger("boucle.requests").setLevel(logging.ERROR)  # otherwise each page would log a line
        export = self.export_site if options["verb"] == "site" else self.refresh
        try:
            with site_language():
                changes = export(options)
        except (ExportError, OSError) as error:
            raise CommandError(_describe(error)) from None
        summary = _("Files written: %(written)d. Unchanged: %(unchanged)d. Removed: %(removed)d.")
        self.stdout.write(summary % changes._asdict())

    def export_site(self, options: dict[str, Any]) -> folder.Changes:
        code = options["territory"]
        slug = options["situation"]
        territory = territories_queries.find_by_code(code) or territories_queries.find_by_slug(code)
        if territory is None:
            raise CommandError(_("No territory has the code “%(code)s”.") % {"code": code})
        situation = situations_queries.find_by_slug(territory, slug) if slug else None
        if slug and not (situation and situation.is_closed and situation.nature in PUBLIC_NATURES):
            raise CommandError(_("“%(slug)s” is not a closed public situation of this territory.") % {"slug": slug})
        static_files.collect_if_changed()
        return exports.export_site(territory, options["folder"], situation)

    def refresh(self, options: dict[str, Any]) -> folder.Changes:
        territories = list(territories_queries.list_open_territories())
        if not (settings.BOUCLE["STATIC_COPY"] and territories):
            raise CommandError(_("Set BOUCLE_STATIC_COPY and open a territory first."))
        root = Path(str(settings.BOUCLE["STATIC_COPY"]))
        if options["emergency_page"]:
            return exports.export_emergency_page(territories, root)
        if static_copy.is_kept():
            raise CommandError(static_copy.diagnose_static_copy().what)
        static_files.collect_if_changed()
        if options["alerts"]:
            return exports.export_alerts(territories, root)
        try:
            changes = exports.export_territories(territories, root)
        except Exception as error:
            static_copy.get_outcome_file().write_text(_describe(error), encoding="utf-8")
            raise
        static_copy.get_outcome_file().write_text("", encoding="utf-8")
        return changes


def _describe(error: Exception) -> str:
    if isinstance(error, OSError):
        return archive.format_filesystem_error(error)
    # The message of any other error may hold personal data.
    return str(error) if isinstance(error, ExportError) else type(error).__name__
