"""`boucle clock`: show whether the clock is trusted, or confirm it."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand
from django.utils.translation import gettext as _

from boucle.foundation.running.actions import clock_guard
from boucle.foundation.running.queries import diagnostics


class Command(BaseCommand):
    help = "Says whether the clock is trusted. After a leap of a day nothing is archived or deleted before --right."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--right", action="store_true", help="the date is right: go on from there")

    def handle(self, *args: Any, **options: Any) -> None:
        if options["right"]:
            self.stdout.write(
                _("From now on the date is trusted: %(date)s.")
                % {"date": diagnostics.format_datetime(clock_guard.confirm_clock())}
            )
            return
        finding = diagnostics.diagnose_clock()
        self.stdout.write(f"{finding.what}. {finding.mend}".strip())
