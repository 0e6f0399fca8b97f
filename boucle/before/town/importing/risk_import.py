"""Import the risks of a town's communes from GASPAR, the French national register. Known risks are skipped."""

import json
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Any, BinaryIO

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.town.models import Risk
from boucle.before.town.records.actions import editing, locking
from boucle.before.town.records.sets import EntrySet
from boucle.commons.imports import sheets
from boucle.commons.imports.columns import Matcher
from boucle.commons.imports.report import Display, Outcome, Report
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.core.columns import fit
from boucle.foundation.core.text import truncate
from boucle.foundation.files.engine.headers import normalize_header
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.models import Territory

MAX_TABLE_BYTES = 256 << 20  # enough for the national file; only a small part of each row is kept
GASPAR_CODES: dict[str, Any] = json.loads(
    (Path(__file__).parents[1] / "data" / "gaspar.json").read_text(encoding="utf-8")
)
GASPAR_HEADERS = {
    "commune": "cod commune|code commune|code insee|insee|codeinsee",
    "name": "lib commune|libelle commune|commune|nom commune",
    "code": "num risque|numero risque|code risque",
    "label": "lib risque long|lib risque|libelle risque long|libelle risque|risque",
}
GASPAR_SOURCE = "Géorisques, GASPAR"  # credited next to each risk
INSEE_CODE_LENGTH = 5


@dataclass(frozen=True)
class RiskRow:
    """A row of the national risk file. `problem` is a code for why the row cannot be imported, if any.

    The codes are "quote", "cells", "empty", "commune" (missing commune) and "code" (unknown risk code).
    """

    line: int
    commune: str  # INSEE code
    commune_name: str
    code: str
    label: str
    hazard: str  # a value of enums.Hazard
    problem: str = ""


def parse_gaspar_file(file: BinaryIO) -> list[RiskRow]:
    try:
        matcher = Matcher(GASPAR_HEADERS)
        table = files.read_table(file, known=matcher, max_bytes=MAX_TABLE_BYTES)
        columns = {name: column for column, name in matcher.match(table.columns).items()}
        if {"commune", "code"} <= set(columns):
            return [_parse_gaspar_row(row, columns) for row in table.rows]
    except files.UnreadableFileError as error:
        raise NotAllowedError(_(error.message) % error.values) from error
    raise NotAllowedError(
        _("This is not a GASPAR file: it needs the columns cod_commune and num_risque. Download it from Géorisques.")
    )


def _parse_gaspar_row(row: files.Row, columns: dict[str, str]) -> RiskRow:
    cell = {name: row.cells.get(column, "").strip() for name, column in columns.items()}
    code = cell.get("code", "").split(".")[0]
    commune = _parse_insee_code(cell.get("commune", ""))
    label, hazard = resolve_risk_code(code, cell.get("label", ""))
    problem = row.problem or ("" if commune else "commune") or ("" if hazard else "code")
    return RiskRow(row.line, commune, cell.get("name", ""), code, label, hazard, problem)


def _parse_insee_code(text: str) -> str:
    code = text.upper().split(".")[0]
    return code.zfill(INSEE_CODE_LENGTH) if code.isdecimal() and len(code) < INSEE_CODE_LENGTH else code


def resolve_risk_code(code: str, label: str) -> tuple[str, str]:
    """Return a risk's (label, hazard) from its GASPAR code, or else from keywords in its label.

    The hazard is "" if it is unknown.
    """
    known = GASPAR_CODES["codes"].get(code)
    if known:
        return str(known["label"]), str(known["hazard"])
    folded = normalize_header(label)
    candidates = [hazard for hazard, words in GASPAR_CODES["words"].items() if any(word in folded for word in words)]
    if label and candidates:
        recognised = candidates[0]
    elif label and code.isdecimal():
        recognised = "other"
    else:
        recognised = ""
    return label, recognised


@transaction.atomic
def import_risks(*, entry_set: EntrySet, user: User | None, file: BinaryIO, is_dry_run: bool) -> Report[bool]:
    """Import the rows of the plan's communes; `user` is None from the command line.

    A reported row's `record` is true if its commune is outside the plan.
    Raises if the country has no register or the file is not that register.
    """
    locking.check_can_edit(entry_set, user)
    country = entry_set.town.national
    if not country.has_risk_register:
        raise NotAllowedError(str(country.risk_register))
    rows = parse_gaspar_file(file)
    risk_importer = RiskImporter(entry_set, rows)
    report = Report[bool]()
    drafts = [risk_importer.build_draft(row) for row in rows if risk_importer.accept_row(row, report)]
    if not is_dry_run:
        known = set(entry_set.select_unlisted())
        created = editing.add_entries(entry_set=entry_set, user=user, drafts=drafts)
        report.saved_ids = [each.pk for each in created if each not in known]
    return report


def drop_other_communes(text: str, report: Report[bool]) -> str:
    """Remove the lines of other communes from a national file. The file is then small enough to send back in a form."""
    other_lines = {row.line for row in report.rows if row.record}
    lines = text.splitlines(keepends=True)
    return "".join(line for number, line in enumerate(lines, start=1) if number not in other_lines)


class RiskImporter:
    def __init__(self, entry_set: EntrySet, rows: Iterable[RiskRow]) -> None:
        codes = {row.commune for row in rows}
        self.communes = {territory.code: territory for territory in entry_set.select_communes().filter(code__in=codes)}
        self.known_codes = set(Territory.objects.filter(code__in=codes).values_list("code", flat=True))
        risks = entry_set.select().exclude(code="").values_list("territory__code", "code")
        self.seen = set(risks)

    def accept_row(self, row: RiskRow, report: Report[bool]) -> bool:
        """Add the row's outcome to the report, and return whether the row is to be imported."""
        title = ", ".join(part for part in (row.commune_name or row.commune, row.label or row.code) if part)[:160]
        if reason := self.get_rejection_reason(row):
            outcome = Outcome.LEFT_OUT
        else:
            outcome = Outcome.KNOWN if (row.commune, row.code) in self.seen else Outcome.NEW
            self.seen.add((row.commune, row.code))
        report.add(row.line, Display(title), outcome, reason)
        report.rows[-1].record = not row.problem and row.commune not in self.communes
        return outcome == Outcome.NEW

    def get_rejection_reason(self, row: RiskRow) -> str:
        if row.problem in ("quote", "cells", "table", "empty"):
            return sheets.describe_problem(files.Row(row.line, {}, row.problem))
        if row.problem == "commune":
            return _("No commune is named.")
        if row.commune not in self.known_codes:
            return _("Unknown commune “%(code)s”.") % {"code": truncate(row.commune)}
        if row.commune not in self.communes:
            return _("This commune lies outside the territories of the plan.")
        if row.problem == "code":
            return _("“%(code)s” is not a code in the list of risks.") % {"code": truncate(row.code)}
        return ""

    def build_draft(self, row: RiskRow) -> editing.EntryDraft:
        fields = {
            "territory": self.communes[row.commune],
            "code": fit(Risk, "code", row.code),
            "label": fit(Risk, "label", row.label),
        }
        return editing.EntryDraft({**fields, "hazard": row.hazard, "source": GASPAR_SOURCE})
