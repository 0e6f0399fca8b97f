"""Import one row: validate it with its kind's form, then create, revise or skip a fiche."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.forms import Form, MultipleChoiceField
from django.utils.translation import gettext as _

from boucle.commons.opendata.actions.communes import CommuneResolver
from boucle.commons.opendata.actions.matching import FicheMatcher
from boucle.commons.opendata.engine import drafts, mapping, privacy
from boucle.commons.opendata.enums import Outcome, Stage
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.commons.opendata.queries import imports
from boucle.foundation.files import queries as files_queries
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Origin, State
from boucle.foundation.lifecycle.models import Contribution

OPEN_LICENCE = "etalab-2.0"
THEME_HINT_LENGTH = 200  # characters of the description used to guess a theme
POINT_FIELDS = ("lat", "lon", "point")


@dataclass(frozen=True)
class RowResult:
    outcome: Outcome
    message: str = ""
    title: str = ""
    contribution: Contribution | None = None


class RowImporter:
    """Import a batch of one run's rows; a dry run writes no contribution.

    The form, communes and existing fiches are loaded once per batch.
    """

    def __init__(self, run: ImportRun, rows: Sequence[ImportRow]) -> None:
        self.run = run
        form_class: Any = imports.get_form_class(run.kind)  # takes a territory and a situation
        self.form = form_class({}, territory=run.territory, situation=run.situation)
        self.labels = imports.get_column_targets(run.kind)
        self.communes = CommuneResolver(run.territory, run.places)
        self.choices = imports.get_choice_labels(run.kind)
        self.theme_words = imports.list_theme_names(run.situation)
        self.by = lifecycle_rules.Principal(user=run.user, is_system=True)
        shared = frozenset(run.namesakes)
        self.drafts = {row.pk: drafts.build_draft(row.cells, run.mapping, shared) for row in rows if not row.problem}
        keys = {draft.key for draft in self.drafts.values()}
        self.known = FicheMatcher(run, self.drafts.values())
        self.first: dict[str, ImportRow] = {}
        earlier = run.rows.filter(key__in=keys, number__lt=rows[0].number) if rows else run.rows.none()
        for row in earlier.select_related("contribution").order_by("-number"):
            self.first[row.key] = row

    def import_row(self, row: ImportRow) -> RowResult:
        if row.problem:
            return RowResult(Outcome.SKIPPED, format_parse_error(row.problem))
        draft = self.drafts[row.pk]
        row.key = draft.key
        first = self.first.setdefault(draft.key, row) if draft.has_identifier or draft.data["title"] else row
        if first is not row:
            return RowResult(
                Outcome.KNOWN,
                _format_duplicate_note(first, draft.has_identifier),
                draft.data["title"],
                first.contribution,
            )
        notes: list[str] = []
        data = self.build_form_data(draft, notes)
        self.form.data = data
        self.form.full_clean()
        if self.form.errors:
            notes += self.drop_invalid_optional(data)
        if self.form.errors:
            return RowResult(Outcome.SKIPPED, self.format_errors(self.form, draft), draft.data["title"])
        details = privacy.find_personal_details(
            draft.data, is_person=self.run.lists_people, country=self.run.territory.country
        )
        row.has_personal_data = bool(details)
        publishes = self.run.publishes and (self.run.publishes_personal_data or not details)
        result = self.save_fiche(self.form, draft, notes, publishes=publishes)
        return self._add_privacy_warning(result, details) if details else result

    def _add_privacy_warning(self, verdict: RowResult, details: list[str]) -> RowResult:
        """Warn in a row's result that the row contains personal data.

        The warning quotes the data only in a dry run, because the report of a real import is stored.
        """
        fiche = verdict.contribution
        if self.run.stage == Stage.DRY_RUNNING:
            warning = _("Personal details that publication would show: %(details)s.") % {"details": ", ".join(details)}
        elif self.run.publishes and fiche and (fiche.state == State.PROPOSED or fiche.has_waiting_revision):
            warning = _("Not published: it may show personal details. A referent decides.")
        else:
            return verdict
        return replace(verdict, message=f"{warning} {verdict.message}".strip())

    def build_form_data(self, draft: drafts.Draft, notes: list[str]) -> dict[str, Any]:
        data: dict[str, Any] = {**draft.data, "theme": self.choose_theme(draft, notes)}
        data["territory"] = self.communes.resolve(draft.postal_code, draft.commune)
        if not data["territory"]:
            data["commune"] = f"{draft.postal_code} {draft.commune}".strip()
        elif (draft.postal_code, draft.commune) in self.communes.overruled:
            values = {"code": draft.postal_code, "name": draft.commune}
            notes.append(_("%(code)s is not the postal code of %(name)s: the name was followed.") % values)
        for name, offered in self.choices.items():
            if data.get(name):
                matched, unmatched = mapping.match_choices(data[name], offered)
                data[name] = matched if self.is_multiple_choice(name) else "".join(matched[:1])
                notes += [_format_dropped_note(self.labels[name], part) for part in unmatched]
        return data

    def is_multiple_choice(self, name: str) -> bool:
        return isinstance(self.form.fields[name], MultipleChoiceField)

    def drop_invalid_optional(self, data: dict[str, Any]) -> list[str]:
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
        """Return the row's theme. If the user chose none, guess it and say so in `notes`."""
        decided = self.run.themes.get(draft.category) if draft.category else ""
        if decided or self.run.default_theme:
            return decided or self.run.default_theme
        hints = (draft.keywords, draft.data["title"], draft.data["text"][:THEME_HINT_LENGTH])
        own = (mapping.guess_theme(raw, self.theme_words) for raw in hints)
        guessed, usual = next(filter(None, own), ""), self.run.themes.get("", "")
        if guessed or usual:
            names = next(theme.names for theme in self.theme_words if theme.slug == (guessed or usual))
            raw = {"theme": names[0]}
            notes.append(
                _("Theme: understood as “%(theme)s” from its words.") % raw
                if guessed
                else _("Theme: “%(theme)s”, as most of the list.") % raw
            )
        return guessed or usual

    def format_errors(self, form: Form, draft: drafts.Draft) -> str:
        parts = []
        for name, errors in form.errors.items():
            if name == "theme" and not form.data["theme"]:
                parts.append(_format_unknown_theme(draft.category))
                continue
            label = f"{self.labels[name]}: " if name in self.labels else ""
            parts.append(label + " ".join(map(str, errors)))
        return " ".join(parts)

    def save_fiche(self, form: Any, draft: drafts.Draft, extra_notes: Sequence[str], *, publishes: bool) -> RowResult:
        content = form.content()
        contribution = self.known.find(draft)
        if contribution is not None:
            return self.update_existing(contribution, content, draft, publishes=publishes)
        notes = " ".join(
            [
                *(_format_fix_note(code) for code in draft.fixes),
                *map(files_queries.format_cell_note, draft.readings),
                *extra_notes,
            ]
        )
        if self.run.stage == Stage.DRY_RUNNING:
            return RowResult(Outcome.IMPORTED, notes, content["title"])
        created = lifecycle_actions.propose(
            kind=self.run.kind,
            territory=form.place,
            content=content,
            by=lifecycle_rules.SYSTEM,
            situation=self.run.situation,
            contact=_build_contact(draft.contact),
            origin=Origin.IMPORT,
            source=self.known.get_source(draft),
            source_key=draft.key,
        ).contribution
        if self.run.licence != OPEN_LICENCE:
            Contribution.objects.filter(pk=created.pk).update(licence=self.run.licence)
        if publishes:
            created = lifecycle_actions.publish(contribution=created, by=self.by)
        return RowResult(Outcome.IMPORTED, notes, content["title"], created)

    def update_existing(
        self, contribution: Contribution, content: dict[str, Any], draft: drafts.Draft, *, publishes: bool
    ) -> RowResult:
        """Revise an already imported fiche, unless one of its revisions has the same content as the row."""
        title = content["title"]
        if contribution.state not in (State.PROPOSED, State.RETURNED, State.PUBLISHED) or contribution.merged_into_id:
            message = _("Already there, and now: %(state)s.") % {"state": contribution.get_state_display().lower()}
            return RowResult(Outcome.KNOWN, message, title, contribution)
        if any(_has_same_content(revision.content, content) for revision in contribution.revisions.all()):
            is_released = publishes and self.run.publishes_personal_data and self.run.stage != Stage.DRY_RUNNING
            if is_released and contribution.state == State.PROPOSED:  # an earlier import left it for moderation
                contribution = lifecycle_actions.publish(contribution=contribution, by=self.by)
            return RowResult(Outcome.KNOWN, "", title, contribution)
        if self.run.user is None:
            return RowResult(
                Outcome.SKIPPED,
                _("Changed since the last import: only a coordinator corrects it."),
                title,
                contribution,
            )
        if self.run.stage != Stage.DRY_RUNNING:
            by = lifecycle_rules.Principal(user=self.run.user)
            contribution = lifecycle_actions.revise(contribution=contribution, content=content, by=by)
            if contribution.source_key and not draft.has_identifier:  # the key depends on the place, which has changed
                Contribution.objects.filter(pk=contribution.pk).update(source_key=draft.key)
            if publishes:
                contribution = lifecycle_actions.publish(contribution=contribution, by=by)
        return RowResult(Outcome.REVISED, "", title, contribution)


def _has_same_content(stored: dict[str, Any], content: dict[str, Any]) -> bool:
    return all(stored.get(name) == value for name, value in content.items())


def _build_contact(given: dict[str, str]) -> lifecycle_actions.ContactDetails:
    email = given.get("email", "")
    try:
        validate_email(email)
    except ValidationError:
        email = ""
    return lifecycle_actions.ContactDetails(
        name=given.get("name", "")[:80],
        email=email,
        phone=given.get("phone", "")[:30],
        street=given.get("street", "")[:200],
    )


def format_parse_error(problem: str) -> str:
    return {
        "quote": _("A quotation mark opens on this row and never closes. Close it, or take it away."),
        "cells": _("This row has more cells than there are columns: a quotation mark is probably missing."),
        "json": _("This line is cut short."),
        "empty": _("This row is empty."),
    }[problem]


def _format_duplicate_note(first: ImportRow, has_identifier: bool) -> str:
    number = {"number": first.number}
    if has_identifier:
        return _("Row %(number)s of this file has the same identifier.") % number
    return _("Row %(number)s of this file has the same title and place.") % number


def _format_unknown_theme(category: str) -> str:
    if not category:
        return _("Theme: this row has none. Choose a theme for the rows without one.")
    return _("Theme: “%(category)s” is not a theme here. Choose which one it means.") % {"category": category[:80]}


def _format_dropped_note(label: object, raw: object) -> str:
    return _("%(field)s: “%(said)s” is left out.") % {"field": label, "said": str(raw or "")[:60]}


def _format_fix_note(code: str) -> str:
    return {
        "title_cut": _("The title was longer than 120 characters: it is cut, and the whole of it opens the text."),
        "title_made": _("No title: its category stands in for it."),
        "text_made": _("No description: its theme, keywords and details, or its title, stand in for it."),
    }[code]
