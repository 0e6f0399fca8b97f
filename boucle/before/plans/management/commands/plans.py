"""`boucle plans`: inspect the reference data for emergency plans."""

from argparse import ArgumentParser
from importlib import import_module
from typing import Any

from django.core.management.base import BaseCommand

SUBCOMMANDS = ("regimes",)


class Command(BaseCommand):
    help = "List the legal checklists for plans, or generate their reference page."
    requires_system_checks = ()

    def add_arguments(self, parser: ArgumentParser) -> None:
        subjects = parser.add_subparsers(dest="subject", required=True)
        for name in SUBCOMMANDS:
            subject = _load_subcommand(name)
            subject.add_arguments(subjects.add_parser(name, help=subject.HELP))

    def handle(self, *args: Any, **options: Any) -> None:
        _load_subcommand(options["subject"]).run(options, self.stdout.write)


def _load_subcommand(name: str) -> Any:
    return import_module(f"boucle.before.plans.management.plans.{name}")
