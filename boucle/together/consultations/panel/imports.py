"""Parse an uploaded or pasted list of people, and invite them without duplicates."""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import BinaryIO

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.commons.imports import actions as imports_actions
from boucle.commons.imports import sheets
from boucle.commons.imports.columns import EMAIL_HEADERS, FIRST_NAME, FULL_NAME, LAST_NAME, Matcher, find_headers
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.files.cells import refusals, scalars, statuses
from boucle.foundation.files.queries import describe_sections, quote_unmapped_cells
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.personal_data.enums import ImportedList
from boucle.foundation.personal_data.suppressions import SuppressionList
from boucle.together.consultations import rules
from boucle.together.consultations.models import Consultation, Group, Panellist
from boucle.together.consultations.panel import actions, corrections
from boucle.together.consultations.setup import actions as setup_actions

MAX_ROWS, MAX_NAME_LENGTH, MAX_GROUP_LENGTH = 2000, 80, 80
CONSENT_COLUMN = re.compile(r"\b(particip|accord|accept|consent|reponse|statut|status|inviter)")
REFUSAL = re.compile(r"(non?|(a )?refus\w*|(a )?declin\w*)\b(?! (recu|repondu|renseigne))")
UNAVAILABLE = re.compile(r"(indisponible|(pas|plus) (disponible|interessee?)|unavailable)\W*$")
# A yes/no column with one of these headers says who may be invited.
OPT_IN_COLUMN = re.compile(
    r"^(e ?)?mail$|^(courriel|mel)$|\b(accord|accept|consent|autoris|rgpd|par (e ?)?(mail|courriel))"
)
AGREEMENT_COLUMN = re.compile(r"^(accord|accept\w*|consent\w*)( (de |pour |a )?particip\w+| rgpd)?$")
OPT_OUT_COLUMN = re.compile(r"\b(ne (pas|plus) (inviter|contacter|solliciter)|refus|desist|desinscri|opposition)")
PERSON_WORDS = "representant|representante|participant|participante|membre|referent|referente|titulaire"
VACANT = re.compile(r"(a|non|pas encore) (designer?|definir?|pourvoir|nommer?|confirmer)e?|(poste )?vacant|\?+")
NAMED_EMAIL = re.compile(r"[^<>@]*<([^<>]+)>")  # as copied from a mail program
MATCHER = Matcher(
    {
        "first_name": FIRST_NAME,
        "name": f"{LAST_NAME}|{FULL_NAME}|personne",
        "email": "|".join(EMAIL_HEADERS),
        "group": "group|groupe|famille|famille d acteurs|college",
    },
    fillers=[frozenset(f"{PERSON_WORDS}|contact|votre|de|la|e".split("|"))],  # “Mail du représentant”
    patterns={"name": rf"^(votre contact|(votre )?(({PERSON_WORDS})( e| contact)? ?)+)$"},
    is_ranked=False,
    reads_brackets=True,
)
FALLBACK_GROUP_HEADERS = "categorie|category|organisme|organisation|structure"


@dataclass(frozen=True)
class ListedPerson:
    line: int
    name: str = ""
    email: str = ""
    group: str = ""
    problem: str = ""
    refuses: bool = False  # a clear refusal, not a blank or a doubtful answer
    remarks: str = ""  # the text in the columns that are not imported


def read_sheet(file: BinaryIO, worksheet: str = "") -> sheets.Sheet:
    try:
        sheet = sheets.read_sheet(file, known=MATCHER, max_rows=MAX_ROWS, sheet=worksheet, lists_people=True)
    except NotAllowedError as error:
        if isinstance(error.__cause__, files.UnreadableFileError) and error.__cause__.code == "columns":
            raise NotAllowedError(_("The first row must name at least two columns, such as name and email.")) from error
        raise
    return replace(sheet, rows=[replace(row, heading=_name_section(sheet.table, row)) for row in sheet.rows])


def _name_section(table: files.Table, row: files.Row) -> str:
    if refusals.is_excluded_section(table.worksheet):
        return table.worksheet
    return row.heading or table.first_heading or (table.worksheet if len(table.worksheets) > 1 else "")


def guess_mapping(columns: Sequence[str], rows: Sequence[files.Row]) -> dict[str, str]:
    """Map each column to a field such as "email", or to "" if it is left out."""
    answers = _list_yes_no_columns(columns, rows)
    others = [each for each in columns if each not in answers]
    fields = dict.fromkeys(MATCHER.find(others)["email"], "spare_email")
    fields |= {column: name for name, column in find_fields(others).items()}
    return {column: fields.get(column, "") for column in columns}


def parse_rows(rows: Sequence[files.Row], mapping: Mapping[str, str], notes: list[str]) -> list[ListedPerson]:
    """Return the person of each row. Look for a refusal to be invited in every column, even an unmapped one."""
    spares = [column for column, name in mapping.items() if name == "spare_email"]
    columns = {name: column for column, name in mapping.items() if name and column not in spares}
    if not {"name", "email"} & set(columns):
        raise NotAllowedError(_("The first line names the columns: name, email, group. A name or an email is needed."))
    if len(columns) + len(spares) < len(list(filter(None, mapping.values()))):
        raise NotAllowedError(_("Choose one column for each field."))
    answers = _list_yes_no_columns(list(mapping), rows)
    notes += _list_column_notes([column for column, name in mapping.items() if not name], answers)
    note = _("The column “%(column)s” is used only for rows without another email address.")
    notes += [note % {"column": each} for each in spares]
    note = _("Line %(line)d has several email addresses: only the first is used.")
    several = (row for row in rows if scalars.find_first_email(row.cells.get(columns.get("email", ""), "")))
    notes += [note % {"line": row.line} for row in several]
    return [
        replace(_parse_person(row, columns, answers, spares), remarks=quote_unmapped_cells(row.cells, mapping))
        for row in rows
    ]


def count_by_section(rows: Sequence[files.Row], people: Sequence[ListedPerson]) -> list[str]:
    imported = (row.heading for row, person in zip(rows, people, strict=True) if not person.problem)
    return describe_sections(imported, (row.heading for row in rows))


def read_refusals(file: BinaryIO, table: files.Table) -> dict[str, str]:
    """Map the names and email addresses on the workbook's sheets of refusals to their sheet."""
    found: dict[str, str] = {}
    for name in filter(refusals.is_excluded_section, table.worksheets):
        with suppress(NotAllowedError):  # it lists nobody
            file.seek(0)
            sheet = read_sheet(file, name)
            people = parse_rows(sheet.rows, guess_mapping(sheet.table.columns, sheet.rows), [])
            found |= {text.fold(each.email or each.name): name for each in people if each.email or each.name}
    return found


def apply_refusals(person: ListedPerson, refused: Mapping[str, str]) -> ListedPerson:
    section = refused.get(text.fold(person.email)) or refused.get(text.fold(person.name))
    problem = _("Listed under “%(section)s”, among refusals or former entries.") % {"section": section}
    return replace(person, problem=problem) if section and not person.problem else person


def _list_yes_no_columns(columns: Sequence[str], rows: Sequence[files.Row]) -> list[str]:
    return [each for each in columns if scalars.is_yes_no_column(row.cells.get(each, "") for row in rows)]


def _list_column_notes(others: list[str], yes_no_columns: list[str]) -> Iterator[str]:
    """Yield notes on the `others` columns: which are read as consent or refusal, and which are not imported."""
    consent = [
        column
        for column in others
        for header in [files.normalize_header(column)]
        if CONSENT_COLUMN.search(header)
        or (column in yes_no_columns and (OPT_IN_COLUMN.search(header) or OPT_OUT_COLUMN.search(header)))
    ]
    if consent:
        yield _("Columns read as consent or refusal: %(names)s.") % {"names": ", ".join(consent)}
    if unused := [column for column in others if column not in consent]:
        yield _("Columns not imported: %(names)s.") % {"names": ", ".join(unused)}


def find_fields(columns: list[str]) -> dict[str, str]:
    """Return the column of each field that the file has."""
    found = MATCHER.find(columns)
    found["group"] += find_headers(FALLBACK_GROUP_HEADERS, columns)
    return {name: headers[0] for name, headers in found.items() if headers}


def _list_consent_errors(row: files.Row, yes_no_columns: list[str]) -> Iterator[str]:
    for column in yes_no_columns:
        header = files.normalize_header(column)
        cell = row.cells.get(column, "")
        answer = scalars.parse_consent(cell)
        is_opt_out = OPT_OUT_COLUMN.search(header)
        if (cell and answer is not False) if is_opt_out else (OPT_IN_COLUMN.search(header) and not answer):
            yield _("The column “%(column)s” does not show this person’s consent.") % {"column": text.truncate(column)}


def _parse_person(
    row: files.Row, columns: dict[str, str], yes_no_columns: list[str], spares: list[str]
) -> ListedPerson:
    cells = {name: text.clean_line(row.cells.get(column, "")) for name, column in columns.items()}
    name = " ".join(cells[part] for part in ("first_name", "name") if cells.get(part))
    name = "" if VACANT.fullmatch(text.fold(name)) else name
    email = cells.get("email") or next((row.cells[each] for each in spares if "@" in row.cells.get(each, "")), "")
    named = NAMED_EMAIL.fullmatch(email)
    email = named[1] if named else scalars.find_first_email(email) or email
    person = ListedPerson(row.line, name, email, cells.get("group", ""))
    problem = next(_list_row_errors(row, person), "") or next(_list_consent_errors(row, yes_no_columns), "")
    return replace(person, problem=problem, refuses=any(_is_clear_refusal(*each) for each in row.cells.items()))


def _is_clear_refusal(column: str, cell: str) -> bool:
    header = files.normalize_header(column)
    words = text.fold(cell)
    if OPT_OUT_COLUMN.search(header):
        return scalars.parse_boolean(cell) is True
    return bool(refusals.PANEL.search(words) or (AGREEMENT_COLUMN.search(header) and REFUSAL.fullmatch(words)))


def _list_row_errors(row: files.Row, person: ListedPerson) -> Iterator[str]:
    if refusals.is_excluded_section(row.heading):
        yield _("Listed under “%(section)s”, among refusals or former entries.") % {
            "section": text.truncate(row.heading)
        }
    if row.problem == "quote":
        yield _("A quotation mark is opened and never closed.")
    if row.problem == "cells":
        yield _("This row has more cells than the first line has columns.")
    if row.problem == "table":
        yield _(files.OTHER_TABLE_ERROR)
    if row.is_withdrawn:  # skip a hidden or struck-through row, because an invitation cannot be taken back
        yield _("This row is hidden or struck through in the workbook.")
    for column, cell in row.cells.items():
        is_no = REFUSAL.match(text.fold(cell)) or UNAVAILABLE.match(text.fold(cell))
        is_refusal = is_no and CONSENT_COLUMN.search(files.normalize_header(column))
        if is_refusal or refusals.PANEL.search(text.fold(cell)) or statuses.mentions_death(cell):
            yield _("The column “%(column)s” indicates a refusal.") % {"column": text.truncate(column)}
    if not (person.name or person.email):
        yield _("Neither a name nor an email address.")
    if len(person.name) > MAX_NAME_LENGTH or len(person.group) > MAX_GROUP_LENGTH:
        yield _("Shorten the name, or the group: 80 characters at most.")
    if person.email and not _is_valid_email(person.email):
        yield _("“%(email)s” is not an email address.") % {"email": text.truncate(person.email)}


def _is_valid_email(value: str) -> bool:
    try:
        validate_email(value)
    except ValidationError:
        return False
    return True


@dataclass(frozen=True)
class InvitedRow:
    person: ListedPerson
    panellist: Panellist | None = None
    is_new: bool = False
    shares_email: bool = False
    notes: tuple[str, ...] = ()  # what was corrected, or why it was not
    is_updated: bool = False


@transaction.atomic
def invite_many(
    *, consultation: Consultation, user: User, people: Sequence[ListedPerson], corrects: bool = False
) -> list[InvitedRow]:
    """Invite the listed people. With `corrects`, a row may update the details of a panellist with the same name."""
    rules.check_facilitate(consultation, user)
    rules.check_not_closed(consultation)
    groups = {group.name.lower(): group for group in consultation.groups.all()}
    identities = [corrections.build_identity(each.name, each.email, each.group) for each in people]
    matcher = corrections.Matcher(consultation, identities, corrects=corrects)
    rows: list[InvitedRow] = []
    first_rows: dict[corrections.Identity, InvitedRow] = {}
    suppressed = SuppressionList(ImportedList.PANEL)
    for person, identity in zip(people, identities, strict=True):
        if person.problem:
            rows.append(InvitedRow(person, notes=_withdraw_or_warn(person, identity, matcher, user)))
        elif suppressed.has(person.name, email=person.email) and not matcher.find_same(identity):
            problem = _("This person was erased or removed. Add them by hand if they ask.")
            rows.append(InvitedRow(replace(person, problem=problem)))
        elif first := first_rows.get(identity):
            note = _("Same person as line %(line)d.") % {"line": first.person.line}
            rows.append(InvitedRow(replace(person, problem=first.person.problem), first.panellist, notes=(note,)))
        else:
            before = _list_namesake_details(matcher, identity)
            row = _import_row(consultation, user, person, matcher, groups)
            first_rows[identity] = replace(row, is_updated=before != _list_namesake_details(matcher, identity))
            rows.append(first_rows[identity])
    imports_actions.confirm(Panellist, [row.panellist.pk for row in rows if row.panellist and not row.is_new])
    return rows


def _list_namesake_details(matcher: corrections.Matcher, identity: corrections.Identity) -> list[object]:
    return [(each.group_id, each.contact and each.contact.email) for _stored, each in matcher.panel[identity.name]]


def preview_invitations(
    *, consultation: Consultation, user: User, people: Sequence[ListedPerson], corrects: bool
) -> list[InvitedRow]:
    """Return what `invite_many` would do, without inviting anybody."""
    with transaction.atomic():
        rows = invite_many(consultation=consultation, user=user, people=people, corrects=corrects)
        transaction.set_rollback(True)
    # The notes may quote a stored email address, and the record of that access was rolled back too.
    quoted = [row.panellist.contact_id for row in rows if row.panellist and row.notes]
    lifecycle_actions.log_contact_access(
        contacts=Contact.objects.filter(pk__in=list(filter(None, quoted))), reader=user
    )
    return rows


def _withdraw_or_warn(
    person: ListedPerson, identity: corrections.Identity, matcher: corrections.Matcher, user: User
) -> tuple[str, ...]:
    """Handle a rejected row that names somebody already on the panel, and return notes for the report.

    The panellist is removed if the row says that they refuse and is certainly about them. Otherwise they stay invited.
    """
    same = matcher.find_same(identity)
    found = [each for each in ([same] if same else matcher.list_unlisted_namesakes(identity)) if not each.is_struck]
    if not found:
        return ()
    is_certain = matcher.counts[identity] == 1 and (same or (matcher.corrects and matcher.is_correction(identity)))
    if person.refuses and is_certain:
        actions.remove_panellist(panellist=found[0], user=user)
        return (_("This person was invited earlier, and this list removes them from the panel."),)
    return (_("Somebody with this name was invited earlier, and stays invited: remove them from the panel if needed."),)


def _import_row(
    consultation: Consultation, user: User, person: ListedPerson, matcher: corrections.Matcher, groups: dict[str, Group]
) -> InvitedRow:
    identity = corrections.build_identity(person.name, person.email, person.group)
    if panellist := matcher.find_same(identity):
        if panellist.is_struck:
            return InvitedRow(
                replace(person, problem=_("This person was removed from the panel, and stays out of it."))
            )
        return InvitedRow(person, panellist, notes=_correct_group(panellist, user, person.group, groups))
    if namesakes := matcher.list_unlisted_namesakes(identity):
        panellist = namesakes[0]
        is_correction = matcher.is_correction(identity)
        obstacle = corrections.find_obstacle(panellist) if is_correction and person.email else ""
        if is_correction and not obstacle and not matcher.corrects:
            obstacle = _("If it is the same person, send the list again and tick “This list corrects an earlier one”.")
        if obstacle or not is_correction:
            problem = _(
                "Possible duplicate: somebody with this name is already invited, with other details, and is left"
                " unchanged. If this is another person, use “Invite one person”."
            )
            return InvitedRow(replace(person, problem=f"{problem} {obstacle}".strip()))
        notes = _correct_group(panellist, user, person.group, groups) + _correct_email(panellist, user, person.email)
        return InvitedRow(person, panellist, notes=notes)
    invitation = actions.invite_person(
        consultation=consultation,
        user=user,
        details=ContactDetails(name=person.name, email=person.email),
        group=_get_or_create_group(consultation, user, person.group, groups),
    )
    notes = () if invitation.is_new else _correct_group(invitation.panellist, user, person.group, groups)
    if invitation.is_new and matcher.panel[identity.name]:
        notes = (_("Somebody else on the panel has the same name."),)
    return InvitedRow(person, invitation.panellist, invitation.is_new, invitation.shares_email, notes)


def _correct_group(panellist: Panellist, user: User, name: str, groups: dict[str, Group]) -> tuple[str, ...]:
    former = panellist.group.name if panellist.group else "–"
    if not name and panellist.group:
        return (_("The row gives no group, so “%(group)s” is kept.") % {"group": former},)
    if not name or name.lower() == former.lower():
        return ()
    if obstacle := corrections.find_obstacle(panellist):
        return (_("The group was not changed to “%(group)s”.") % {"group": name}, obstacle)
    actions.change_group(panellist=panellist, group=_get_or_create_group(panellist.consultation, user, name, groups))
    return (_("Group corrected (before: %(former)s).") % {"former": former},)


def _correct_email(panellist: Panellist, user: User, email: str) -> tuple[str, ...]:
    if not email or panellist.contact is None:
        return ()
    former = panellist.contact.email or "–"
    lifecycle_actions.log_contact_access(contacts=[panellist.contact], reader=user)
    actions.change_email(panellist=panellist, contact=panellist.contact, email=email)
    note = _("Email address corrected to %(email)s (before: %(former)s). Earlier links and letters no longer work.")
    return (note % {"email": email, "former": former},)


def _get_or_create_group(consultation: Consultation, user: User, name: str, groups: dict[str, Group]) -> Group | None:
    if not name:
        return None
    key = name.lower()
    if key not in groups:
        groups[key] = setup_actions.add_group(consultation=consultation, user=user, name=name)
    return groups[key]
