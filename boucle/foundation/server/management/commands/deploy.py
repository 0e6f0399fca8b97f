"""`boucle deploy DOMAIN --backups DIR`: write the files that run a site on one server."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from boucle.foundation.server import deployment


class Command(BaseCommand):
    help = "Write the systemd unit, the Caddy and nginx configurations, and the matching settings."

    def add_arguments(self, parser: ArgumentParser) -> None:
        static_copy = settings.BOUCLE["STATIC_COPY"] or "/var/www/saved"
        parser.add_argument("domain", metavar="DOMAIN", help="the site's name, such as entraide.example")
        parser.add_argument("--backups", metavar="DIR", type=Path, required=True, help="preferably on another disk")
        parser.add_argument("--static-copy", metavar="DIR", type=Path, default=static_copy, help="served in an outage")
        parser.add_argument("--port", type=int, default=8000, help="where Boucle listens for the proxy")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            wanted = deployment.Deployment(
                domain=deployment.parse_domain(options["domain"]),
                backups=options["backups"].resolve(),
                static_copy=options["static_copy"].resolve(),
                port=options["port"],
            )
            files = deployment.write_files(wanted)
        except deployment.DeploymentError as error:
            raise CommandError(str(error)) from None
        for file in files:
            self.stdout.write(str(file))
        self.stdout.write(_("As root, install the unit and one proxy’s file: the first line of each says where."))
