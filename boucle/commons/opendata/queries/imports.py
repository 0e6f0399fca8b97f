"""Reads for imports: what a file's columns may become, which themes may be meant, how far a run is."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from django import forms
from django.db.models import Count, Q
from django.utils.module_loading import import_string
from django.utils.translation import gettext, override
from django.utils.translation import gettext_lazy as _

from boucle.commons.opendata.engine import mapping, words
from boucle.commons.opendata.engine.cells import cut_title
from boucle.commons.opendata.enums import Outcome, Stage
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations import queries as situations
from boucle.foundation.situations.models import Situation

OWN_TARGETS = {
    words.ID: _("identifier in the file"),
    words.POSTAL_CODE: _("postal code"),
    words.KEYWORDS: _("keywords"),
    words.DETAILS: _("details, shown where a row has no description"),
    "contact_name": _("who to reach, never shown"),
    "contact_email": _("private e-mail, never shown"),
    "contact_phone": _("private telephone, never shown"),
    "contact_street": _("home address, never shown"),
    words.SOURCE: _("where the row comes from, shown"),
}
NOT_OFFERED = {
    "territory", "always", "opens", "closes", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday",
    "sunday",
}  # fmt: skip
SAMPLE = 5
PRIVACY_SAMPLE = 50
MOST_CATEGORIES = 200


def form_class(kind: str) -> type[forms.Form]:
    """The form by which this kind is written: the page's, the API's and the import's."""
    found: type[forms.Form] = import_string(registry.kind(kind).form_class)
    return found


def importable_kinds() -> list[registry.Kind]:
    return [kind for kind in sorted(registry.KINDS.values(), key=lambda kind: kind.number) if kind.form_class]


def targets(kind: str) -> dict[str, Any]:
    """What a column may become, with its label: the fields of the kind's form, and what only a file has."""
    fields = form_class(kind).base_fields
    labels = registry.kind(kind).labels
    own = {name: labels.get(name) or field.label or name for name, field in fields.items() if name not in NOT_OFFERED}
    return {**own, **OWN_TARGETS}


def list_choices(kind: str) -> dict[str, dict[str, list[str]]]:
    """For each field with a list of values, except themes: what each value is called, in both languages."""
    fields = form_class(kind).base_fields.items()
    listed: dict[str, Any] = {
        name: field for name, field in fields if isinstance(field, forms.ChoiceField) and name != "theme"
    }
    choices: dict[str, dict[str, list[str]]] = {name: {} for name in listed if name not in NOT_OFFERED}
    for language in ("fr", "en"):
        with override(language):
            for name, called in choices.items():
                for value, label in listed[name].choices:
                    called.setdefault(str(value), []).append(str(label))
    return {name: called for name, called in choices.items() if called}


def theme_words(situation: Situation | None) -> list[mapping.ThemeWords]:
    """The themes that a row may have: those of the situation and those below them, or all."""

    def walk(branches: Sequence[situations.Branch], above: str) -> Iterator[mapping.ThemeWords]:
        for branch in branches:
            yield mapping.ThemeWords(branch.theme.slug, above, (branch.theme.name_fr, branch.theme.name_en))
            yield from walk(branch.children, branch.theme.slug)

    return list(walk(situations.offered_themes(situation), ""))


def samples(run: ImportRun) -> list[ImportRow]:
    return list(run.rows.filter(problem="")[:SAMPLE])


def list_sample_cells(run: ImportRun) -> list[dict[str, str]]:
    return list(run.rows.filter(problem="").values_list("cells", flat=True)[:PRIVACY_SAMPLE])


def say_notes(run: ImportRun) -> list[str]:
    """What was understood of the file, in the reader's language."""
    notes = [gettext(sentence) % values for sentence, values in run.notes]
    if run.lists_people:
        notes.append(gettext("This looks like a list of people: their contact details are private by default."))
    if (
        run.stage == Stage.DONE
        and run.publishes
        and (held := run.rows.filter(has_personal_data=True, contribution__state=State.PROPOSED).count())
    ):
        notes.append(gettext("Rows left to the referents because of personal details: %(count)s.") % {"count": held})
    return notes


def survey_rows(run: ImportRun) -> tuple[list[str], list[str]]:
    """The categories that the file uses, in its order, at most two hundred; and what recognises no row alone: titles
    that come more than once, identifiers that several things share."""
    categories: dict[str, None] = {}
    titles: Counter[str] = Counter()
    named: dict[str, int] = {}  # identifier → the first title under it, as a number that takes less room
    shared: dict[str, None] = {}
    columns = {
        target: [column for column, each in run.mapping.items() if each == target]
        for target in ("theme", "title", words.ID)
    }
    for cells in run.rows.filter(problem="").values_list("cells", flat=True).iterator(chunk_size=500):
        said = ", ".join(cells[column] for column in columns["theme"] if cells.get(column))
        if said and len(categories) < MOST_CATEGORIES:
            categories.setdefault(said)
        title = "".join(cut_title(cells[column])[0] for column in columns["title"] if cells.get(column))
        titles.update([title] if title else [])
        for column in columns[words.ID]:
            if cells.get(column) and named.setdefault(cells[column], hash(title)) != hash(title):
                shared.setdefault(cells[column])
    return list(categories), [*(title for title, count in titles.items() if count > 1), *shared]


def guess_usual_theme(run: ImportRun, themes: Sequence[mapping.ThemeWords]) -> str:
    """What a list without a column of themes is about: most of its first rows, else its name; else empty."""
    telling = [column for column, target in run.mapping.items() if target in ("title", "text", words.KEYWORDS)]
    rows = run.rows.filter(problem="").values_list("cells", flat=True)[:MOST_CATEGORIES]
    said = [" ".join(cells[column] for column in telling if cells.get(column)) for cells in rows]
    guessed = Counter(mapping.guess_theme(each, themes) for each in said)
    del guessed[""]
    slug, count = next(iter(guessed.most_common(1)), ("", 0))
    return slug if 2 * count > len(said) else mapping.guess_theme(run.source, themes) or slug


def counts(run: ImportRun) -> dict[str, int]:
    """Rows by outcome, and `waiting`: those not looked at yet. They add up to `run.total`."""
    each = {outcome.value: Count("pk", filter=Q(outcome=outcome.value)) for outcome in Outcome}
    found: dict[str, int] = run.rows.aggregate(**each, waiting=Count("pk", filter=Q(outcome="")))
    return found


def runs_to_do() -> list[int]:
    return list(
        ImportRun.objects.filter(stage__in=[Stage.TRYING, Stage.WAITING]).order_by("id").values_list("pk", flat=True)
    )


def report(run: ImportRun) -> Iterator[ImportRow]:
    """Every row in the file's order, a few at a time."""
    return run.rows.select_related("contribution").order_by("number").iterator(chunk_size=500)
