"""`boucle export site TERRITORY DIR`: write the public pages as plain files."""

import logging
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.utils import translation
from django.utils.translation import gettext as _

from boucle.foundation.server.actions import static_files
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories import queries as territories_queries
from boucle.site.static_copy import exports
from boucle.site.static_copy.crawler import ExportError


class Command(BaseCommand):
    help = "Write a territory's public pages as plain files, for an outage or an archive."

    def add_arguments(self, parser: CommandParser) -> None:
        site = parser.add_subparsers(dest="verb", required=True).add_parser("site", help="create or update a copy")
        site.add_argument("territory", metavar="TERRITORY", help="code or slug of an open territory")
        site.add_argument("folder", metavar="DIR", type=Path)
        site.add_argument("--situation", default="", metavar="SLUG", help="archive only this closed situation")

    def handle(self, *args: Any, **options: Any) -> None:
        code, slug = options["territory"], options["situation"]
        territory = territories_queries.find_by_code(code) or territories_queries.find_by_slug(code)
        if territory is None:
            raise CommandError(_("No territory has the code “%(code)s”.") % {"code": code})
        situation = situations_queries.find_by_slug(territory, slug) if slug else None
        if slug and not (situation and situation.is_closed and situation.nature in PUBLIC_NATURES):
            raise CommandError(_("“%(slug)s” is not a closed public situation of this territory.") % {"slug": slug})
        static_files.collect_if_changed()
        logging.getLogger("boucle.requests").setLevel(logging.ERROR)  # otherwise each page would log a line
        try:
            with translation.override(settings.LANGUAGE_CODE):
                changes = exports.export_site(territory, options["folder"], situation)
        except (ExportError, FileExistsError, NotADirectoryError) as error:
            raise CommandError(str(error)) from None
        summary = _("Files written: %(written)d. Unchanged: %(unchanged)d. Removed: %(removed)d.")
        self.stdout.write(summary % changes._asdict())
