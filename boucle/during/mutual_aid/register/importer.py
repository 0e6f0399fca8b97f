"""Import a list of people: what the register shares with alert subscribers, then its own importer."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, BinaryIO

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.commons.imports import sheets
from boucle.commons.imports.importer import FileImporter
from boucle.commons.imports.report import Display, Outcome, Report
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.during.mutual_aid.register import actions, columns, parser, refusals
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.addresses import display
from boucle.foundation.territories.addresses.values import NO_ADDRESS
from boucle.foundation.territories.models import Territory

TARGETS: Mapping[str, Any] = {
    "last_name": pgettext_lazy("column", "surname or full name"),
    "first_name": pgettext_lazy("column", "first name"),
    "street": pgettext_lazy("column", "street address"),
    "town": pgettext_lazy("column", "postal code or town"),
    "phone": columns.ROLE_LABELS["phone"],
    "other": gettext_lazy("a remark"),
    "third_party": columns.ROLE_LABELS["third_party"],
    "ignored": columns.ROLE_LABELS["ignored"],
}


@dataclass
class PeopleImporter(FileImporter):
    """A column mapped to "" keeps the parser's guess, which may differ from one worksheet to the next."""

    territory: Territory
    user: User
    file_field = "list"
    reads_every_sheet = True
    slot = "mutual_aid/register/columns.html"

    def read(self, file: BinaryIO, name: str = "", worksheet: str = "") -> sheets.Sheet:
        self.parse_file = partial(parser.parse_register, file, name, self.territory.country, worksheet=worksheet)
        self.parsed = parsed = self.parse_file()
        self.guesses = self.describe_columns()
        table = files.Table(list(parsed.columns), iter(()), worksheet=worksheet, worksheets=parsed.worksheets)
        return sheets.Sheet(table, [files.Row(each.line, each.cells) for each in parsed.people], [])

    def describe_columns(self) -> dict[str, str]:
        return self.parsed.columns

    def guess_mapping(self, sheet: sheets.Sheet) -> dict[str, str]:
        return dict.fromkeys(sheet.table.columns, "")

    def list_targets(self, header: str) -> Mapping[str, Any]:
        return {"": self.guesses[header], **TARGETS}

    def parse_as_chosen(self) -> parser.ParsedRegister:
        if chosen := {header: role for header, role in self.mapping.items() if role}:
            self.parsed = self.parse_file(chosen)
        return self.parsed


def attach_warnings(report: Report[None], warnings: Sequence[str]) -> None:
    """Give each row the warnings that name its position, as in “Ida Roux (line 4)”. The others become notes."""
    by_source = {row.source: row for row in report.rows}
    for warning in warnings:
        # A worksheet's name may have brackets of its own.
        named = (by_source.get(each) for each in re.findall(r"\(((?:[^()]|\([^()]*\))*)\)", warning))
        row = next(filter(None, named), None)
        (row.doubts if row else report.notes).append(warning)


class RegisterImporter(PeopleImporter):
    people: list[RegisteredPerson]  # the distinct entries that the file lists

    def run(self, sheet: sheets.Sheet, *, is_dry_run: bool) -> Report[None]:
        listed = self.parse_as_chosen()
        parsed = refusals.drop_refusals(listed)
        report = Report[None]()
        accepted = set(parsed.people)
        for person in (each for each in listed.people if each not in accepted):
            report.add(person.line, Display(person.name), Outcome.LEFT_OUT, source=person.source)
        for person in parsed.skipped:
            reason = _("Not imported: on a sheet or under a heading of refusals or former entries")
            report.add(
                person.line, Display(person.name, [person.section]), Outcome.LEFT_OUT, reason, source=person.source
            )
        if parsed.skipped:
            report.notes += [
                _("To import them, rename that sheet or heading and import the file again."),
                _("Those who are already in the register stay in it until you remove them."),
            ]
        parsed = self.hold_erased(parsed, report)
        save = actions.preview_import if is_dry_run else actions.import_people
        rows = save(territory=self.territory, user=self.user, people=parsed.people)
        for row in rows:
            url = (
                "" if is_dry_run else reverse("mutual_aid:registered_person", args=[self.territory.slug, row.person.pk])
            )
            _add_row(report, row, url)
        attach_warnings(report, parsed.warnings + parsed.call_warnings)
        report.saved_ids = [row.person.pk for row in rows if row.is_new]
        self.people = list(dict.fromkeys(row.person for row in rows))
        self.row_count = len(rows)
        return report

    def hold_erased(self, parsed: parser.ParsedRegister, report: Report[None]) -> parser.ParsedRegister:
        erased = refusals.list_erased(parsed.people, self.territory)
        reason = _("This person was erased or removed. Add them by hand if they ask.")
        for person in erased:
            report.add(person.line, Display(person.name), Outcome.LEFT_OUT, reason, source=person.source)
        held = set(erased)
        return replace(parsed, people=[each for each in parsed.people if each not in held])

    def summarize(self, count: int) -> str:
        counts = {"rows": self.row_count, "people": len(self.people)}
        return _("Rows imported: %(rows)s. Distinct people: %(people)s.") % counts


def _add_row(report: Report[None], row: actions.ImportedRow, url: str) -> None:
    listed = row.listed
    phones = row.person.phones or [_("no phone: to be visited")]
    lists = {_("Changes to the entry"): row.changes, _("Not in this row, and kept in the entry"): row.kept}
    doubts = [
        _("%(who)s: %(words)s") % {"who": who, "words": " ; ".join(each) + "."} for who, each in lists.items() if each
    ]
    address = listed.location or NO_ADDRESS
    doubts.append(display.describe_doubt(address))
    details = [display.describe(address), *phones, *listed.remarks.splitlines()]
    (doubts if row.is_new else details).insert(0, row.result)
    outcome = Outcome.choose(is_new=row.is_new, is_changed=bool(row.changes))
    report.add(listed.line, Display(listed.name, details, url=url), outcome, *doubts, source=listed.source)
