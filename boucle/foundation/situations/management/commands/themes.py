"""`boucle themes load`: load the bundled themes and situation templates."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand
from django.utils.translation import gettext as _

from boucle.foundation.situations import actions


class Command(BaseCommand):
    help = "Load the default themes and situation templates. Safe to run again."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("verb", choices=["load"], help="load the bundled data")

    def handle(self, *args: Any, **options: Any) -> None:
        self.print_result(
            _("Themes: %(created)d new, %(changed)d updated."),
            actions.load_themes(),
        )
        self.print_result(
            _("Templates: %(created)d new, %(changed)d updated."),
            actions.load_templates(),
        )

    def print_result(self, sentence: str, loaded: actions.LoadResult) -> None:
        self.stdout.write(sentence % {"created": loaded.created, "changed": loaded.changed})
