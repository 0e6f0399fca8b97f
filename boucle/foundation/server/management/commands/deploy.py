"""`boucle deploy DOMAIN --backups DIR`: write the files that run a site on one server."""

from argparse import ArgumentParser
from dataclasses import replace
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from boucle.foundation.server import deployment
from boucle.foundation.server.backups import age
from boucle.foundation.server.backups.archive import BackupError


class Command(BaseCommand):
    help = "Write the systemd unit, the Caddy and nginx configurations, and the matching settings."

    def add_arguments(self, parser: ArgumentParser) -> None:
        static_copy = settings.BOUCLE["STATIC_COPY"] or "/var/www/saved"
        parser.add_argument("domain", metavar="DOMAIN", help="the site's name, such as entraide.example")
        parser.add_argument("--backups", metavar="DIR", type=Path, required=True, help="preferably on another disk")
        parser.add_argument("--encrypt", action="store_true", help="encrypt backups, and print their private key once")
        parser.add_argument("--static-copy", metavar="DIR", type=Path, default=static_copy, help="served in an outage")
        parser.add_argument("--port", type=int, default=8000, help="where Boucle listens for the proxy")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            wanted = deployment.Deployment(
                domain=deployment.parse_domain(options["domain"]),
                backups=options["backups"].resolve(),
                static_copy=options["static_copy"].resolve(),
                port=options["port"],
                public_key=age.get_public_key(),
            )
            deployment.validate(wanted)
        except (deployment.DeploymentError, BackupError) as error:
            raise CommandError(str(error)) from None
        if wanted.public_key:
            self.stdout.write(_("Backups stay encrypted with the same key."))
        elif options["encrypt"]:
            wanted = replace(wanted, public_key=self.hand_over_key())
        for file in deployment.write_files(wanted):
            self.stdout.write(str(file))
        self.stdout.write(_("As root, install the unit and one proxy’s file: the first line of each says where."))

    def hand_over_key(self) -> str:
        """Print a new private key, and return its public key. If printing fails, nothing is encrypted with it."""
        private_key, public_key = age.generate_keys()
        self.stdout.write(_("This is the private key of the backups. It is shown only once:"))
        self.stdout.write(f"\n{private_key}\n\n")
        self.stdout.write(_("Keep two copies, away from the server and its backups. No backup opens without it."))
        self.stdout.write(_("Existing backups will be encrypted too, after the next nightly one.") + "\n\n")
        self.stdout.flush()
        return public_key
