"""`boucle recompute`: recompute a published result from its export."""

import sys
from argparse import ArgumentParser
from typing import Any

import orjson
from django.core.management.base import BaseCommand

from boucle.foundation.core import recompute_registry

JSON_OPTIONS = orjson.OPT_INDENT_2 | orjson.OPT_SORT_KEYS | orjson.OPT_NON_STR_KEYS | orjson.OPT_SERIALIZE_NUMPY


class Command(BaseCommand):
    help = "Recompute a published result from its export, and print it as JSON."
    requires_system_checks = ()

    def add_arguments(self, parser: ArgumentParser) -> None:
        subjects = parser.add_subparsers(dest="subject", required=True)
        for name in recompute_registry.subcommands:
            subject = recompute_registry.load(name)
            subject.add_arguments(subjects.add_parser(name, help=subject.HELP))

    def handle(self, *args: Any, **options: Any) -> None:
        result = recompute_registry.load(options["subject"]).run(options)
        sys.stdout.buffer.write(orjson.dumps(result, option=JSON_OPTIONS) + b"\n")
