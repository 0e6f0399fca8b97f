"""Validate an import's rows with the submission form of the contribution kind, and pass valid rows to `FicheWriter`."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache
from typing import Any
from uuid import UUID

from django.forms import Form, MultipleChoiceField
from django.utils.dates import WEEKDAYS_ABBR
from django.utils.translation import gettext as _

from boucle.commons.imports import sheets
from boucle.commons.opendata.actions import contacts
from boucle.commons.opendata.actions.doubts import RowChecker
from boucle.commons.opendata.actions.fiches import FicheWriter, RowResult
from boucle.commons.opendata.engine import ages, cells, checks, drafts, mapping, privacy, schedules, synonyms
from boucle.commons.opendata.enums import Outcome, Stage
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.commons.opendata.queries import imports
from boucle.commons.opendata.queries.communes import CommuneResolver
from boucle.foundation import files
from boucle.foundation.core import phones
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.core.text import truncate
from boucle.foundation.files import queries as files_queries
from boucle.foundation.files.cells import confidentiality, statuses, weekly_hours
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.personal_data.enums import ImportedList
from boucle.foundation.personal_data.suppressions import SuppressionList
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

THEME_HINT_LENGTH = 200  # characters of the description used to guess a theme
MAX_DOUBT_LENGTH = 300
POINT_FIELDS = ("lat", "lon", "point")
EMAILS = re.compile(r"([^\s@,;]+@[\w-]+(\.[\w-]+)+[\s,;/]*)+")


@dataclass(frozen=True)
class Validation:
    error: str
    content: dict[str, Any]
    place: Territory
    notes: list[str]


class RowImporter:
    """Import a batch of one run's rows; a dry run writes no contribution.

    Creating it validates and geocodes the rows, which needs no lock. What others may change meanwhile, the existing
    fiches and the erased people, is read from the first `import_row`.
    """

    def __init__(self, run: ImportRun, rows: Sequence[ImportRow]) -> None:
        self.run = run
        self.rows = rows
        form_class: Any = imports.get_form_class(run.kind)  # takes a territory and a situation
        self.form = form_class({}, territory=run.territory, situation=run.situation)
        for name, field in self.form.fields.items():  # cache the validation, because most values are empty or repeated
            field.clean = field.clean if self.is_multiple_choice(name) else lru_cache(field.clean)
        self.find_request = lru_cache(confidentiality.find_request)
        self.labels = imports.get_column_targets(run.kind)
        headers = (files.normalize_header(column) for column, target in run.mapping.items() if target == "commune")
        is_official = run.territory.country == "FR" and any(map(checks.OFFICIAL_CODE_HEADER.search, headers))
        is_official |= synonyms.is_own_export(run.columns)
        corrections = tuple(item for item in run.places.items() if item[1])
        self.communes = _get_resolver(run.uid, run.territory, corrections, is_official)
        self.checker = RowChecker(run, self.communes)
        self.choices = imports.get_choice_labels(run.kind)
        self.theme_names = imports.list_theme_names(run.situation)
        self.theme_labels = {theme.slug: theme.names[get_language_code() == "en"] for theme in self.theme_names}
        shared = frozenset(run.namesakes)
        columns = run.ordered_mapping
        readable = (row for row in rows if row.problem in ImportRow.READABLE)
        self.drafts = {row.pk: drafts.build_draft(row.cells, columns, shared) for row in readable}
        self.status_columns = cells.list_status_columns(run.columns)
        self.remark_columns = cells.list_remark_columns(run.columns, run.mapping)
        self.flag_columns = cells.list_flag_columns(run.columns)
        self.hours_columns = [column for column, target in columns.items() if target == "hours"]
        keys = {draft.key for draft in self.drafts.values()}
        self.first_by_key: dict[str, ImportRow] = {}
        earlier = run.rows.filter(key__in=keys, number__lt=rows[0].number) if rows else run.rows.none()
        for row in earlier.select_related("contribution").order_by("-number"):
            self.first_by_key[row.key] = row
        self._check_rows([row for row in rows if row.pk in self.drafts])

    @cached_property
    def writer(self) -> FicheWriter:
        return FicheWriter(self.run, self.drafts.values())

    @cached_property
    def suppressed(self) -> SuppressionList:
        return SuppressionList(ImportedList.LISTINGS)

    def _check_rows(self, rows: list[ImportRow]) -> None:
        """Run each check on the whole batch. Row by row, the checks evict each other from the processor's caches."""
        self.firsts = {row.pk: self._find_first(row) for row in rows}
        self.bans = {row.pk: self._find_publication_ban(row) for row in rows}
        rows = [row for row in rows if self.firsts[row.pk] is row and not self.bans[row.pk]]
        self.closures = {row.pk: self._find_closure(row) for row in rows}
        rows = [row for row in rows if not self.closures[row.pk] and not self._find_commune_error(row)]
        self.personal_details = {row.pk: self._find_personal_details(row) for row in rows}
        self.hours_notes = {row.pk: self._describe_hours(row) for row in rows}
        self.validations = {row.pk: self._validate(row) for row in rows}

    def _find_first(self, row: ImportRow) -> ImportRow:
        """Return the file's first row with the same key."""
        draft = self.drafts[row.pk]
        return self.first_by_key.setdefault(draft.key, row) if draft.has_identifier or draft.data["title"] else row

    def _find_commune_error(self, row: ImportRow) -> str:
        draft = self.drafts[row.pk]
        return self.communes.resolve(draft.postal_code, draft.commune).error

    def _find_personal_details(self, row: ImportRow) -> list[str]:
        draft = self.drafts[row.pk]
        details = privacy.find_personal_details(
            draft.data | {"source": draft.source}, is_person=self.run.lists_people, country=self.run.territory.country
        )
        if any(map(statuses.mentions_death, (row.cells.get(column, "") for column in self.remark_columns))):
            details.append(_("the mention of a death"))
        return details

    def _describe_hours(self, row: ImportRow) -> list[str]:
        written = [row.cells.get(each, "") for each in self.hours_columns]
        return _list_hours_notes(self.drafts[row.pk].data.get("hours", ""), written)

    def _validate(self, row: ImportRow) -> Validation:
        draft = self.drafts[row.pk]
        notes: list[str] = []
        data = self.build_form_data(draft, notes)
        if any(cells.FULL_STATUS.fullmatch(row.cells.get(column, "")) for column in self.status_columns):
            data["is_full"] = "true"
        self.form.data = data
        self.form.full_clean()
        if self.form.errors:
            notes += self.drop_invalid_optional(data)
        if self.form.errors:
            return Validation(self.format_errors(self.form, draft), {}, self.run.territory, notes)
        return Validation("", self.form.content(), self.form.place, notes)

    def import_row(self, row: ImportRow) -> RowResult:
        if row.pk not in self.drafts:
            return RowResult(
                Outcome.SKIPPED, sheets.describe_problem(files.Row(line=row.number, cells={}, problem=row.problem))
            )
        draft = self.drafts[row.pk]
        row.key = draft.key
        first = self.firsts[row.pk]
        if ban := self.bans[row.pk]:
            return self._skip_and_withdraw(row, first, ban)
        if first is not row:
            return RowResult(
                Outcome.KNOWN,
                _format_duplicate_note(first, draft.has_identifier),
                draft.data["title"],
                first.contribution,
            )
        if closure_message := self.closures[row.pk]:
            return self._skip_closed(draft, closure_message)
        if error := self._find_commune_error(row):
            return self._skip_invalid(draft, error)
        if self._is_erased(draft):
            if self.run.lists_people:
                return RowResult(Outcome.SKIPPED, _("This person was erased or removed. Add them by hand if they ask."))
            draft.contact = {}
            draft.has_erased_contact = True
        validation = self.validations[row.pk]
        if validation.error:
            return self._skip_invalid(draft, validation.error)
        return self._save_row(row, draft, validation)

    def _list_notes(self, row: ImportRow, draft: drafts.Draft) -> list[str]:
        notes = [*map(_format_fix_note, draft.fixes), *map(files_queries.format_cell_note, draft.parser_notes)]
        if draft.has_erased_contact:
            note = _("Somebody in this row was erased, so their details are left out. Add them by hand if they ask.")
            notes.append(note)
        return notes + _list_contact_warnings(draft.contact) + self.hours_notes[row.pk]

    def _is_erased(self, draft: drafts.Draft) -> bool:
        details = contacts.build_details(draft.contact)
        return bool(draft.contact) and self.suppressed.has(details.name, details.phone, details.email, details.street)

    def _skip_invalid(self, draft: drafts.Draft, error: str) -> RowResult:
        matcher = self.writer.matcher
        title = draft.data["title"]
        source = matcher.get_source(draft)
        # A title identifies a row only if it has no identifier and no namesake.
        namesakes = () if draft.has_identifier else matcher.by_title.get((source, title), ())
        if matcher.by_key.get((source, draft.key)) or len(namesakes) == 1:
            error += " " + _("The listing from an earlier import is left as it is.")
        return RowResult(Outcome.SKIPPED, error, title)

    def _find_publication_ban(self, row: ImportRow) -> str:
        """Return an error message if the file says that this row must not be published, or else ""."""
        if words := next(filter(None, map(self.find_request, row.cells.values())), ""):
            return _("Not imported, because the row says “%(words)s”.") % {"words": words}
        if not cells.is_about_publication(" ".join(f"{column} {cell}" for column, cell in row.cells.items())):
            return ""
        about_publication = {
            column: cell for column, cell in row.cells.items() if cells.is_about_publication(f"{column} {cell}")
        }
        if column := cells.find_excluding_column(about_publication, self.flag_columns):
            # The cell is not quoted: it may be personal, and the report is stored.
            return _("Not imported, because of its column “%(column)s”.") % {"column": truncate(column)}
        return ""

    def _skip_and_withdraw(self, row: ImportRow, first: ImportRow, ban: str) -> RowResult:
        """Skip a row that must not be published, and archive its fiche if one exists.

        `ban` is the reason to show in the report. `first` is the file's first row with the same key, and may be `row`
        itself. The fiche to archive was created by an earlier import, or from that first row.
        """
        draft = self.drafts[row.pk]
        if first is row:
            fiche = self._find_fiche(draft)
        else:
            self.writer.flush()
            fiche = first.contribution
        withdrawal = self.writer.withdraw(fiche) or _("If it is already on the site, remove it.")
        return RowResult(Outcome.SKIPPED, f"{ban} {withdrawal}", draft.data["title"], fiche)

    def _find_fiche(self, draft: drafts.Draft) -> Contribution | None:
        self.form.data = self.build_form_data(draft, [])
        self.form.full_clean()
        content = {**draft.data, "territory": self.form.data["territory"]}
        return self.writer.matcher.find(draft, content if self.form.errors else self.form.content())

    def _skip_closed(self, draft: drafts.Draft, message: str) -> RowResult:
        fiche = self._find_fiche(draft) if self.run.followed or self.run.user else None
        if fiche:
            self.writer.close(fiche)
            message = _("Closed according to its source: the listing leaves the lists until it reopens.")
        return RowResult(Outcome.SKIPPED, message, draft.data["title"], fiche)

    def _find_closure(self, row: ImportRow) -> str:
        """Return an error message if the file marks this row as closed, cancelled or inactive, or else ""."""
        if status := cells.find_closed_status(row.cells, self.status_columns):
            return _format_closed_note(status[:60])
        if column := cells.find_excluding_column(row.cells, self.flag_columns):
            message = _("Not imported, because of its column “%(column)s”. If it was imported earlier, remove it.")
            # Only the deciding words are quoted: the rest of the cell may be personal, and the report is stored.
            words = statuses.find_closure(row.cells[column])
            quote = " " + _("The cell says “%(words)s”.") % {"words": words} if words else ""
            return message % {"column": truncate(column)} + quote
        if closure := cells.find_closure(row.cells, self.run.mapping, self.remark_columns):
            return _format_closed_note(closure)
        return ""

    def _handle_possibly_confidential(self, row: ImportRow, result: RowResult) -> RowResult:
        """Add a warning to the result of a row that may be confidential, and withdraw its published fiche.

        The fiche stays online if the wording is ambiguous (“interne”, “privé”) or an earlier import already flagged it.
        """
        surrounding_text = (str(values.get("said", "")) for _message, values in self.run.notes)
        marks = [confidentiality.find_row_mark(row.cells), *map(confidentiality.find_mark, surrounding_text)]
        words = min(filter(None, marks), key=confidentiality.is_weak_mark, default="")
        warning = _("The file may mark this row as confidential (“%(words)s”).") % {"words": words or "…"}
        fiche = result.contribution
        effect = _("A referent decides whether to publish it.")
        if fiche and fiche.state == State.PUBLISHED:
            was_reviewed = ImportRow.objects.filter(contribution=fiche, problem=ImportRow.SECRET).exclude(digest="")
            is_kept = confidentiality.is_weak_mark(words) or was_reviewed.exists()
            effect = _("Its listing stays online: check it.") if is_kept else self.writer.withdraw(fiche)
        return replace(result, message=f"{warning} {effect} {result.message}".strip())

    def _save_row(self, row: ImportRow, draft: drafts.Draft, validation: Validation) -> RowResult:
        notes = self._list_notes(row, draft) + validation.notes
        details = self.personal_details[row.pk]
        row.has_personal_data = bool(details)
        publishes = self.run.publishes and (self.run.publishes_personal_data or not details) and not row.problem
        if row.problem == ImportRow.WITHDRAWN:
            notes.insert(0, _("This row is hidden or struck through in the file, so the import does not publish it."))
        content = validation.content
        place = validation.place
        if content.get("address") and place == self.run.territory and place.level != Level.COMMUNE:
            notes.append(_("No commune was found: the listing is listed for all of %(name)s.") % {"name": place})
        row.doubt = " ".join(self.checker.iter_doubts(row.cells, draft, place))[:MAX_DOUBT_LENGTH]
        if row.doubt:
            notes.insert(0, f"{row.doubt} " + _("A referent decides whether to publish it."))
        result = self.writer.save(row, draft, content, place, " ".join(notes), publishes=publishes and not row.doubt)
        if self.writer.is_dry_run:
            shown = {"place": place, "theme": self.theme_labels.get(content.get("theme", ""))}
            result = replace(result, fields=content | shown | {"hours": _format_hours(content.get("hours", ""))})
        result = self._handle_possibly_confidential(row, result) if row.problem == ImportRow.SECRET else result
        return self._add_privacy_warning(result, details, publishes=publishes) if details else result

    def _add_privacy_warning(self, result: RowResult, details: list[str], *, publishes: bool) -> RowResult:
        """Warn in a row's result that the row contains personal data.

        The warning quotes the data only in a dry run, because the report of a real import is stored.
        """
        fiche = result.contribution
        if self.run.stage == Stage.DRY_RUNNING:
            warning = _("Personal details that publication would show: %(details)s.") % {"details": ", ".join(details)}
        elif (
            self.run.publishes
            and not publishes
            and fiche
            and (fiche.state == State.PROPOSED or fiche.has_waiting_revision)
        ):
            warning = _("Not published: it may show personal details. A referent decides.")
        else:
            return result
        return replace(result, message=f"{warning} {result.message}".strip())

    def build_form_data(self, draft: drafts.Draft, notes: list[str]) -> dict[str, Any]:
        data: dict[str, Any] = {**draft.data, "theme": self.choose_theme(draft, notes)}
        commune = self.communes.resolve(draft.postal_code, draft.commune)
        data["territory"] = commune.code
        notes += filter(None, [commune.note])
        if not commune.code:
            data["commune"] = f"{draft.postal_code} {draft.commune}".strip()
        for name, offered in self.choices.items():
            if data.get(name):
                cell = data[name]
                label = self.labels[name]
                matched, unmatched = mapping.match_choices(cell, offered)
                data[name] = matched if self.is_multiple_choice(name) else "".join(matched[:1])
                if unmatched and name == "audiences":  # the text may restrict who can come, so keep it
                    data["text"] += "\n\n" + cells.format_cell_list({str(label): cell}, [str(label)])
                    notes.append(
                        _("%(field)s: “%(cell)s” is added to the description.")
                        % {"field": label, "cell": truncate(cell)}
                    )
                    if not matched and ages.mentions_age(cell):
                        notes.append(_("No age was read, so the listing shows for children of every age."))
                else:
                    notes += [_format_dropped_note(label, part) for part in unmatched]
        return data

    def is_multiple_choice(self, name: str) -> bool:
        return isinstance(self.form.fields[name], MultipleChoiceField)

    def drop_invalid_optional(self, data: dict[str, Any]) -> list[str]:
        """Remove the invalid optional values from `data`, validate the form again, and return a note per value.

        Nothing is removed if the form has any other error, because the row is then rejected anyway.
        """
        fields = self.form.fields
        has_place = bool(data["territory"])
        droppable = [
            name
            for name in self.form.errors
            if name in fields
            and not fields[name].required
            and name != "commune"
            and (has_place or name not in POINT_FIELDS)
        ]
        if len(droppable) < len(self.form.errors):
            return []
        notes = [
            f"{_format_dropped_note(self.labels.get(name, name), data.get(name))} {self.form.errors[name][0]}"
            for name in droppable
        ]
        for name in POINT_FIELDS if set(droppable) & set(POINT_FIELDS) else ():
            data.pop(name, None)
        for name in droppable:
            data.pop(name, None)
        self.form.full_clean()
        return notes

    def choose_theme(self, draft: drafts.Draft, notes: list[str]) -> str:
        """Return the theme for the row's category, or else the import's default theme, or else a guess.

        A default or a guess adds a warning to `notes`.
        """
        mapped = self.run.themes.get(draft.category) if draft.category else ""
        if mapped:
            return mapped
        if default := self.run.default_theme:
            name = next((theme.names[0] for theme in self.theme_names if theme.slug == default), default)
            notes.append(_("Theme: “%(theme)s”, the default for this list.") % {"theme": name})
            return default
        hints = (draft.keywords, draft.data["title"], draft.data["text"][:THEME_HINT_LENGTH])
        own = (mapping.guess_theme(raw, self.theme_names) for raw in hints)
        guessed = next(filter(None, own), "")
        list_theme = self.run.themes.get("", "")
        if guessed or list_theme:
            names = next(theme.names for theme in self.theme_names if theme.slug == (guessed or list_theme))
            raw = {"theme": names[0]}
            notes.append(
                _("Theme: “%(theme)s” is a guess from its words, to be checked.") % raw
                if guessed
                else _("Theme: “%(theme)s” is a guess from the rest of the list, to be checked.") % raw
            )
        return guessed or list_theme

    def format_errors(self, form: Form, draft: drafts.Draft) -> str:
        parts = []
        for name, errors in form.errors.items():
            if name == "theme" and not form.data["theme"]:
                parts.append(_format_unknown_theme(draft.category))
                continue
            label = f"{self.labels[name]}: " if name in self.labels else ""
            parts.append(label + " ".join(map(str, errors)))
        return " ".join(parts)


@lru_cache(maxsize=1)
def _get_resolver(
    _run_uid: UUID, territory: Territory, corrections: tuple[tuple[str, str], ...], is_official: bool
) -> CommuneResolver:
    """Return the same resolver for each batch of a run, so that every place is searched once."""
    return CommuneResolver(territory, dict(corrections), is_official=is_official)


def _list_contact_warnings(contact: dict[str, str]) -> list[str]:
    """Return warnings about invalid contact details. They do not quote the details, because the report is stored."""
    warnings = []
    if "phone" in contact and not phones.is_acceptable(contact["phone"], allows_short=True):
        warnings.append(_("Check the private phone number: it is not a valid number."))
    if "email" in contact and not EMAILS.fullmatch(contact["email"][:200]):
        warnings.append(_("Check the private email address: it is not a valid address."))
    elif contact.get("email", "").count("@") > 1:
        warnings.append(_("Only the first private email address is kept."))
    return warnings


def _list_hours_notes(expression: str, written: Sequence[str]) -> list[str]:
    """Return notes that show the user how a row's opening hours were read.

    `written` holds the cells of the file, and `expression` is the parsed result in OpenStreetMap syntax. There are no
    notes if the result equals a cell, or is only a quoted comment.
    """
    if not expression or expression.startswith('"') or expression in written:
        return []
    notes = [_("Opening hours read as: %(hours)s.") % {"hours": _format_hours(expression)}]
    for days in filter(None, map(schedules.find_ambiguous_days, written)):
        warning = _("“%(days)s” is read as a range of days. If it means these two days only, write “and”.")
        notes.append(warning % {"days": days})
    return notes


def _format_hours(expression: str) -> str:
    return _translate_hours(expression, get_language_code())


@lru_cache(maxsize=512)
def _translate_hours(expression: str, _language: str) -> str:
    words = {name: str(WEEKDAYS_ABBR[day]) for day, name in enumerate(weekly_hours.DAYS)}
    words |= {"unknown": _("not given"), "off": _("closed all day"), "PH": _("public holidays")}
    return re.sub(r"[A-Za-z]+", lambda found: words.get(found[0], found[0]), expression)


def _format_closed_note(status: str) -> str:
    note = _("Its status is “%(status)s”, so it is not imported. If it was published earlier, archive it.")
    return note % {"status": status}


def _format_duplicate_note(first: ImportRow, has_identifier: bool) -> str:
    number = {"number": first.number}
    if has_identifier:
        return _("Row %(number)s of this file has the same identifier.") % number
    return _("Row %(number)s of this file has the same title and place.") % number


def _format_unknown_theme(category: str) -> str:
    if not category:
        return _("Theme: this row has none. Choose a theme for the rows without one.")
    return _("Theme: “%(category)s” is not a theme here. Choose which one it means.") % {"category": truncate(category)}


def _format_dropped_note(label: object, raw: object) -> str:
    return _("%(field)s: “%(cell)s” is left out.") % {"field": label, "cell": truncate(str(raw or ""))}


def _format_fix_note(code: str) -> str:
    return {
        "title_cut": _("The title was longer than 120 characters: it is cut, and the whole of it opens the text."),
        "title_made": _("No title: its category stands in for it."),
        "text_made": _("No description: its theme, keywords and details, or its title, stand in for it."),
    }[code]
