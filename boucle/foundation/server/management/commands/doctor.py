"""`boucle doctor`: check an installation and print remedies."""

import json
import sys
from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand
from django.utils.translation import gettext_lazy as _

from boucle.foundation.server import findings as server_findings
from boucle.foundation.server.queries import diagnostics

LEVEL_LABELS = {"ok": "ok", "advice": _("advice"), "problem": _("PROBLEM")}


class Command(BaseCommand):
    help = "Check the installation and suggest fixes. Exit with status 1 if there is a problem."
    requires_system_checks: list[str] = []  # must run on a broken installation

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--json", action="store_true")

    def handle(self, *args: Any, **options: Any) -> None:
        findings = list(diagnostics.run_diagnostics())
        if options["json"]:
            # "mend" is the released name of the remedy.
            rows = [{"level": each.level, "what": each.what, "mend": each.remedy} for each in findings]
            self.stdout.write(json.dumps(rows, indent=2))
        else:
            width = max(len(str(label)) for label in LEVEL_LABELS.values())
            for finding in findings:
                remedy = f" → {finding.remedy}" if finding.remedy else ""
                self.stdout.write(f"{LEVEL_LABELS[finding.level]!s:<{width}} {finding.what}{remedy}")
            hint = server_findings.format_settings_hint(" ".join(finding.remedy for finding in findings))
            if hint:
                self.stdout.write(f"\n{hint}")
        if any(finding.level == "problem" for finding in findings):
            sys.exit(1)
