"""`boucle maintenance`: show the maintenance page on every server, or stop showing it."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand
from django.utils.translation import gettext as _

from boucle.foundation.server.actions.settings import save_settings
from boucle.foundation.server.queries.stored_settings import MAINTENANCE


class Command(BaseCommand):
    help = "Turn the maintenance page on or off, on every server of the site."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("state", choices=["on", "off"], help="takes effect within a second")

    def handle(self, *args: Any, **options: Any) -> None:
        is_on = options["state"] == "on"
        save_settings(values={MAINTENANCE: "command" if is_on else ""})
        self.stdout.write(_("Visitors get the maintenance page") if is_on else _("The site is not under maintenance"))
