"""`boucle plans`: inspect the reference data for emergency plans."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand

from boucle.before.plans.management.plans import regimes


class Command(BaseCommand):
    help = "List the legal checklists for plans, or generate their reference page."
    requires_system_checks = ()

    def add_arguments(self, parser: ArgumentParser) -> None:
        subjects = parser.add_subparsers(dest="subject", required=True)
        regimes.add_arguments(subjects.add_parser("regimes", help=regimes.HELP))

    def handle(self, *args: Any, **options: Any) -> None:
        regimes.run(options, self.stdout.write)
