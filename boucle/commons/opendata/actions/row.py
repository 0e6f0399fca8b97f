"""One row of a file: read, checked by the form of its kind, recognised, then proposed, corrected or set aside."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.forms import Form, MultipleChoiceField
from django.utils.translation import gettext as _

from boucle.commons.opendata import queries
from boucle.commons.opendata.actions.known import KnownFiches
from boucle.commons.opendata.actions.places import Communes
from boucle.commons.opendata.engine import drafts, mapping, privacy
from boucle.commons.opendata.enums import Outcome, Stage
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.foundation.files import queries as files
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Origin, State
from boucle.foundation.lifecycle.models import Contribution

OPEN_LICENCE = "etalab-2.0"
LONGEST_TELLING = 200  # signs of a description by which a theme is recognised
POINT = ("lat", "lon", "point")


@dataclass(frozen=True)
class Verdict:
    outcome: Outcome
    sentence: str = ""
    title: str = ""
    contribution: Contribution | None = None


class Reader:
    """Looks at a batch of rows of one run. In a trial it writes nothing.

    What rows share (the form with its themes, the communes, what is already there) is read once for the batch.
    """

    def __init__(self, run: ImportRun, rows: Sequence[ImportRow]) -> None:
        self.run = run
        form_class: Any = queries.form_class(run.kind)  # takes a territory and a situation
        self.form = form_class({}, territory=run.territory, situation=run.situation)
        self.labels = queries.targets(run.kind)
        self.communes = Communes(run.territory, run.places)
        self.choices = queries.list_choices(run.kind)
        self.theme_words = queries.theme_words(run.situation)
        self.by = lifecycle_rules.By(user=run.user, is_system=True)
        shared = frozenset(run.namesakes)
        self.drafts = {row.pk: drafts.draft(row.cells, run.mapping, shared) for row in rows if not row.problem}
        keys = {draft.key for draft in self.drafts.values()}
        self.known = KnownFiches(run, self.drafts.values())
        self.first: dict[str, ImportRow] = {}
        earlier = run.rows.filter(key__in=keys, number__lt=rows[0].number) if rows else run.rows.none()
        for row in earlier.select_related("contribution").order_by("-number"):
            self.first[row.key] = row

    def take(self, row: ImportRow) -> Verdict:
        if row.problem:
            return Verdict(Outcome.ASIDE, broken(row.problem))
        draft = self.drafts[row.pk]
        row.key = draft.key
        first = self.first.setdefault(draft.key, row) if draft.has_identifier or draft.data["title"] else row
        if first is not row:
            return Verdict(
                Outcome.KNOWN, repeated(first, draft.has_identifier), draft.data["title"], first.contribution
            )
        notes: list[str] = []
        data = self.fill(draft, notes)
        self.form.data = data
        self.form.full_clean()
        if self.form.errors:
            notes += self.leave_out(data)
        if self.form.errors:
            return Verdict(Outcome.ASIDE, self.refusal(self.form, draft), draft.data["title"])
        details = privacy.find_personal_details(
            draft.data, is_person=self.run.lists_people, country=self.run.territory.country
        )
        row.has_personal_data = bool(details)
        publishes = self.run.publishes and (self.run.publishes_personal_data or not details)
        verdict = self.write(self.form, draft, notes, publishes=publishes)
        return self._warn_of_details(verdict, details) if details else verdict

    def _warn_of_details(self, verdict: Verdict, details: list[str]) -> Verdict:
        """Only a trial quotes them: the report of an import is kept."""
        fiche = verdict.contribution
        if self.run.stage == Stage.TRYING:
            warning = _("Personal details that publication would show: %(details)s.") % {"details": ", ".join(details)}
        elif self.run.publishes and fiche and (fiche.state == State.PROPOSED or fiche.has_waiting_revision):
            warning = _("Not published: it may show personal details. A referent decides.")
        else:
            return verdict
        return replace(verdict, sentence=f"{warning} {verdict.sentence}".strip())

    def fill(self, draft: drafts.Draft, notes: list[str]) -> dict[str, Any]:
        """What the form takes: a theme and a commune that exist here, values of its lists."""
        data: dict[str, Any] = {**draft.data, "theme": self.theme(draft, notes)}
        data["territory"] = self.communes.code(draft.postal_code, draft.commune)
        if not data["territory"]:
            data["commune"] = f"{draft.postal_code} {draft.commune}".strip()
        elif (draft.postal_code, draft.commune) in self.communes.overruled:
            values = {"code": draft.postal_code, "name": draft.commune}
            notes.append(_("%(code)s is not the postal code of %(name)s: the name was followed.") % values)
        for name, offered in self.choices.items():
            if data.get(name):
                meant, strange = mapping.list_values(data[name], offered)
                data[name] = meant if self.takes_several(name) else "".join(meant[:1])
                notes += [left_out(self.labels[name], part) for part in strange]
        return data

    def takes_several(self, name: str) -> bool:
        return isinstance(self.form.fields[name], MultipleChoiceField)

    def leave_out(self, data: dict[str, Any]) -> list[str]:
        """Cells that nobody could read cost the row nothing when it says enough without them. Says which."""
        fields = self.form.fields
        has_place = bool(data["territory"])
        spare = [
            name
            for name in self.form.errors
            if name in fields and not fields[name].required and name != "commune" and (has_place or name not in POINT)
        ]
        if len(spare) < len(self.form.errors):
            return []
        notes = [
            f"{left_out(self.labels.get(name, name), data.get(name))} {self.form.errors[name][0]}" for name in spare
        ]
        for name in POINT if set(spare) & set(POINT) else ():
            data.pop(name, None)
        for name in spare:
            data.pop(name, None)
        self.form.full_clean()
        return notes

    def theme(self, draft: drafts.Draft, notes: list[str]) -> str:
        """As the file was answered for; else by the row's own words, else by what the list is about. Told."""
        decided = self.run.themes.get(draft.category) if draft.category else ""
        if decided or self.run.default_theme:
            return decided or self.run.default_theme
        telling = (draft.keywords, draft.data["title"], draft.data["text"][:LONGEST_TELLING])
        own = (mapping.guess_theme(said, self.theme_words) for said in telling)
        guessed, usual = next(filter(None, own), ""), self.run.themes.get("", "")
        if guessed or usual:
            names = next(theme.names for theme in self.theme_words if theme.slug == (guessed or usual))
            said = {"theme": names[0]}
            notes.append(
                _("Theme: understood as “%(theme)s” from its words.") % said
                if guessed
                else _("Theme: “%(theme)s”, as most of the list.") % said
            )
        return guessed or usual

    def refusal(self, form: Form, draft: drafts.Draft) -> str:
        """Every error of the form, each with its field; an unknown category in the words of the file."""
        parts = []
        for name, errors in form.errors.items():
            if name == "theme" and not form.data["theme"]:
                parts.append(unknown_theme(draft.category))
                continue
            label = f"{self.labels[name]}: " if name in self.labels else ""
            parts.append(label + " ".join(map(str, errors)))
        return " ".join(parts)

    def write(self, form: Any, draft: drafts.Draft, told: Sequence[str], *, publishes: bool) -> Verdict:
        content = form.content()
        contribution = self.known.find(draft)
        if contribution is not None:
            return self.compare(contribution, content, draft, publishes=publishes)
        notes = " ".join(
            [
                *(mended(code) for code in draft.mended),
                *map(files.say_reading, draft.readings),
                *told,
            ]
        )
        if self.run.stage == Stage.TRYING:
            return Verdict(Outcome.TAKEN, notes, content["title"])
        made = lifecycle.propose(
            kind=self.run.kind,
            territory=form.place,
            content=content,
            by=lifecycle_rules.SYSTEM,
            situation=self.run.situation,
            contact=contact(draft.contact),
            origin=Origin.IMPORT,
            source=self.known.source(draft),
            source_key=draft.key,
        ).contribution
        if self.run.licence != OPEN_LICENCE:
            Contribution.objects.filter(pk=made.pk).update(licence=self.run.licence)
        if publishes:
            made = lifecycle.publish(contribution=made, by=self.by)
        return Verdict(Outcome.TAKEN, notes, content["title"], made)

    def compare(
        self, contribution: Contribution, content: dict[str, Any], draft: drafts.Draft, *, publishes: bool
    ) -> Verdict:
        """A row taken before: unchanged when it says what one of the revisions said, else it is corrected."""
        title = content["title"]
        if contribution.state not in (State.PROPOSED, State.RETURNED, State.PUBLISHED) or contribution.merged_into_id:
            sentence = _("Already there, and now: %(state)s.") % {"state": contribution.get_state_display().lower()}
            return Verdict(Outcome.KNOWN, sentence, title, contribution)
        if any(says(revision.content, content) for revision in contribution.revisions.all()):
            is_released = publishes and self.run.publishes_personal_data and self.run.stage != Stage.TRYING
            if is_released and contribution.state == State.PROPOSED:  # held by an earlier import
                contribution = lifecycle.publish(contribution=contribution, by=self.by)
            return Verdict(Outcome.KNOWN, "", title, contribution)
        if self.run.user is None:
            return Verdict(
                Outcome.ASIDE, _("Changed since the last import: only a coordinator corrects it."), title, contribution
            )
        if self.run.stage != Stage.TRYING:
            by = lifecycle_rules.By(user=self.run.user)
            contribution = lifecycle.revise(contribution=contribution, content=content, by=by)
            if contribution.source_key and not draft.has_identifier:  # its place was corrected: known by the new one
                Contribution.objects.filter(pk=contribution.pk).update(source_key=draft.key)
            if publishes:
                contribution = lifecycle.publish(contribution=contribution, by=by)
        return Verdict(Outcome.REVISED, "", title, contribution)


def says(kept: dict[str, Any], content: dict[str, Any]) -> bool:
    return all(kept.get(name) == value for name, value in content.items())


def contact(given: dict[str, str]) -> lifecycle.ContactDetails:
    """What can be kept: an address that is none is left out."""
    email = given.get("email", "")
    try:
        validate_email(email)
    except ValidationError:
        email = ""
    return lifecycle.ContactDetails(
        name=given.get("name", "")[:80],
        email=email,
        phone=given.get("phone", "")[:30],
        street=given.get("street", "")[:200],
    )


def broken(problem: str) -> str:
    return {
        "quote": _("A quotation mark opens on this row and never closes. Close it, or take it away."),
        "cells": _("This row has more cells than there are columns: a quotation mark is probably missing."),
        "json": _("This line is cut short."),
        "empty": _("This row is empty."),
    }[problem]


def repeated(first: ImportRow, has_identifier: bool) -> str:
    number = {"number": first.number}
    if has_identifier:
        return _("Row %(number)s of this file has the same identifier.") % number
    return _("Row %(number)s of this file has the same title and place.") % number


def unknown_theme(category: str) -> str:
    if not category:
        return _("Theme: this row has none. Choose a theme for the rows without one.")
    return _("Theme: “%(category)s” is not a theme here. Choose which one it means.") % {"category": category[:80]}


def left_out(label: object, said: object) -> str:
    return _("%(field)s: “%(said)s” is left out.") % {"field": label, "said": str(said or "")[:60]}


def mended(code: str) -> str:
    return {
        "title_cut": _("The title was longer than 120 signs: it is cut, and the whole of it opens the text."),
        "title_made": _("No title: its category stands in for it."),
        "text_made": _("No description: its theme, keywords and details, or its title, stand in for it."),
    }[code]
