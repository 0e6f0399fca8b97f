"""`boucle clock`: show whether the clock is trusted, or confirm it."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand
from django.utils.translation import gettext as _

from boucle.foundation.core import formatting
from boucle.foundation.server.actions import clock_guard
from boucle.foundation.server.queries import diagnostics


class Command(BaseCommand):
    help = "Show whether the clock is trusted. After a one-day jump, archiving and purging wait for --right."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--right", action="store_true", help="confirm that the current date is correct")

    def handle(self, *args: Any, **options: Any) -> None:
        if options["right"]:
            self.stdout.write(
                _("The date is confirmed: %(date)s. Normal operation resumes.")
                % {"date": formatting.format_numeric_datetime(clock_guard.confirm_clock())}
            )
            return
        finding = diagnostics.diagnose_clock()
        self.stdout.write(f"{finding.what}. {finding.remedy}".strip())
