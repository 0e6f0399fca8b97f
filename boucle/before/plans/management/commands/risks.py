"""`boucle risks import FILE --plan SLUG`: import the risks of a plan's communes from the national register."""

import json
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.utils.translation import gettext as _

from boucle.before.plans.entries import queries as entries_queries
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.models import Plan, Section
from boucle.before.town.enums import Content
from boucle.before.town.importing import risk_import
from boucle.commons.imports.report import Outcome, Report
from boucle.commons.opendata.enums import Outcome as Printed
from boucle.foundation.lifecycle.rules import NotAllowedError

PRINTED = {Outcome.NEW: Printed.IMPORTED, Outcome.KNOWN: Printed.KNOWN, Outcome.LEFT_OUT: Printed.SKIPPED}


class Command(BaseCommand):
    help = "Import the risks of a plan's communes from a GASPAR file, skipping duplicates."

    def add_arguments(self, parser: CommandParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True, metavar="import")
        import_parser = verbs.add_parser("import", help="import the rows of the plan's communes and report on each")
        import_parser.add_argument("file", type=Path, help="CSV from Géorisques, in any common encoding and delimiter")
        import_parser.add_argument("--plan", required=True, metavar="SLUG", help="the plan's slug")
        import_parser.add_argument(
            "--section", default="", metavar="REFERENCE", help="default: the first that lists risks"
        )
        import_parser.add_argument("--dry-run", action="store_true", help="validate every row without saving")
        import_parser.add_argument("--json", action="store_true", help="print the report as JSON")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            section = _get_section(options["plan"], options["section"])
            report = _import_file(options["file"], section, options["dry_run"])
        except NotAllowedError as error:
            raise CommandError(str(error)) from None
        self.print_json(report, options["dry_run"]) if options["json"] else self.print_lines(report)

    def print_json(self, report: Report[bool], is_dry_run: bool) -> None:
        counts = {printed.value: report.counts[outcome] for outcome, printed in PRINTED.items()}
        rows = [
            {
                "row": row.line,
                "outcome": PRINTED[row.outcome].value,
                "title": row.display.title,
                "sentence": row.sentence,
            }
            for row in report.rows
        ]
        payload = {"dry_run": is_dry_run, "total": len(rows), "counts": counts, "rows": rows}
        self.stdout.write(json.dumps(payload, ensure_ascii=False))

    def print_lines(self, report: Report[bool]) -> None:
        for row in report.rows:
            if row.outcome == Outcome.LEFT_OUT:
                self.stdout.write(f"{row.line}\t{row.display.title}\t{row.sentence}")
        summary = ", ".join(f"{printed.label} {report.counts[outcome]}" for outcome, printed in PRINTED.items())
        self.stdout.write(_("%(total)s rows: %(words)s.") % {"total": len(report.rows), "words": summary})


def _get_section(slug: str, reference: str) -> Section:
    plan = entries_queries.find_plan(slug)
    if plan is None:
        raise CommandError(_("No plan has the address “%(slug)s”.") % {"slug": slug})
    if not reference:
        return _get_risk_section(plan)
    section = plan.sections.select_related("plan__territory").filter(contribution__reference=reference).first()
    if section is None:
        raise CommandError(_("The plan has no section “%(reference)s”.") % {"reference": reference})
    return section


def _get_risk_section(plan: Plan) -> Section:
    sections = plan.sections.filter(content=Content.RISKS).select_related("contribution", "plan__territory")
    section = sections.order_by("parent", "position", "pk").first()
    if section is None:
        raise NotAllowedError(_("No section of this plan lists risks: add one, and choose “risks” as its content."))
    return section


def _import_file(path: Path, section: Section, is_dry_run: bool) -> Report[bool]:
    try:
        with path.open("rb") as file:
            return risk_import.import_risks(
                entry_set=SectionEntries(section, Content.RISKS), user=None, file=file, is_dry_run=is_dry_run
            )
    except OSError as error:
        raise CommandError(
            _("%(file)s cannot be read: %(why)s.") % {"file": error.filename, "why": error.strerror}
        ) from None
