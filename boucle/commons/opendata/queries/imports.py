"""Queries for imports: the fields that columns can fill, themes, sample rows, progress and report notes."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from django import forms
from django.db.models import Count, Q, QuerySet
from django.utils.module_loading import import_string
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from boucle.commons.opendata.engine import mapping, synonyms
from boucle.commons.opendata.engine.cells import truncate_title
from boucle.commons.opendata.enums import RUNNING_STAGES, Outcome, Stage
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.foundation.core import text
from boucle.foundation.core.languages import get_language_code, use_language
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import Origin, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries

IMPORT_ONLY_TARGETS = {
    synonyms.ID: _("identifier in the file"),
    synonyms.POSTAL_CODE: _("postal code"),
    synonyms.KEYWORDS: _("keywords, used to guess the theme"),
    synonyms.DETAILS: _("details, listed in the description"),
    synonyms.DATES: _("date or period"),
    "contact_name": _("contact, never shown"),
    "contact_email": _("private email, never shown"),
    "contact_phone": _("private telephone, never shown"),
    "contact_street": _("home address, never shown"),
    synonyms.SOURCE: _("where the row comes from, shown"),
}
EXCLUDED_FIELDS = {
    "territory", "always", "opens", "closes", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday",
    "sunday",
}  # fmt: skip
SAMPLE_SIZE = 5
PRIVACY_SAMPLE_SIZE = 50
MAX_CATEGORIES = 200
MAX_MISSING = 10  # titles listed in the report


def get_form_class(kind: str) -> type[forms.Form]:
    found: type[forms.Form] = import_string(registry.get_kind(kind).form_class)
    return found


def list_importable_kinds() -> list[registry.Kind]:
    return [kind for kind in sorted(registry.KINDS.values(), key=lambda kind: kind.number) if kind.form_class]


def get_column_targets(kind: str) -> dict[str, Any]:
    """Return {field name: label} for the fields that a column can fill, for this contribution kind."""
    fields = get_form_class(kind).base_fields
    labels = registry.get_kind(kind).labels
    own = {
        name: labels.get(name) or field.label or name for name, field in fields.items() if name not in EXCLUDED_FIELDS
    }
    return {**own, **IMPORT_ONLY_TARGETS}


def get_choice_labels(kind: str) -> dict[str, dict[str, list[str]]]:
    """Return {field name: {choice value: [French label, English label]}} for the choice fields of a kind's form."""
    fields = get_form_class(kind).base_fields.items()
    listed: dict[str, Any] = {
        name: field for name, field in fields if isinstance(field, forms.ChoiceField) and name != "theme"
    }
    choices: dict[str, dict[str, list[str]]] = {name: {} for name in listed if name not in EXCLUDED_FIELDS}
    for language in ("fr", "en"):
        with use_language(language):
            for name, labels_by_value in choices.items():
                for value, label in listed[name].choices:
                    labels_by_value.setdefault(str(value), []).append(str(label))
    return {name: labels_by_value for name, labels_by_value in choices.items() if labels_by_value}


def list_theme_names(situation: Situation | None) -> list[mapping.ThemeNames]:
    def walk(branches: Sequence[situations_queries.Branch], parent: str) -> Iterator[mapping.ThemeNames]:
        for branch in branches:
            yield mapping.ThemeNames(branch.theme.slug, parent, (branch.theme.name_fr, branch.theme.name_en))
            yield from walk(branch.children, branch.theme.slug)

    return list(walk(situations_queries.list_offered_themes(situation), ""))


def list_sample_rows(run: ImportRun) -> list[ImportRow]:
    return list(run.rows.filter(problem__in=ImportRow.READABLE)[:SAMPLE_SIZE])


def list_privacy_sample_rows(run: ImportRun) -> list[dict[str, str]]:
    return list(run.rows.filter(problem__in=ImportRow.READABLE).values_list("cells", flat=True)[:PRIVACY_SAMPLE_SIZE])


def format_run_notes(run: ImportRun) -> list[str]:
    notes = [gettext(message) % values for message, values in run.notes]
    if unused := [column for column in run.columns if not run.mapping.get(column)]:
        notes.append(gettext("Columns not imported: %(names)s.") % {"names": ", ".join(unused)})
    if private := [column for column in run.columns if run.mapping.get(column) in synonyms.CONTACTS]:
        notes.append(gettext("Columns kept private: %(names)s.") % {"names": ", ".join(private)})
    if guesses := list_guessed_themes(run):
        listed = ", ".join(f"{category} → {theme}" for category, theme in guesses.items())
        notes.append(gettext("Themes that were guessed, to be checked: %(names)s.") % {"names": listed})
    if run.stage in (Stage.DRY_RUN_DONE, Stage.DONE) and (doubtful := run.rows.exclude(doubt="").count()):
        notes.append(gettext("Rows that failed a check: %(count)s.") % {"count": doubtful})
    if run.lists_people:
        notes.append(gettext("This looks like a list of people: their contact details are private by default."))
    if (
        run.stage == Stage.DONE
        and run.publishes
        and (held := run.rows.filter(has_personal_data=True, contribution__state=State.PROPOSED).count())
    ):
        notes.append(gettext("Rows left to the referents because of personal details: %(count)s.") % {"count": held})
    if run.stage in (Stage.DRY_RUN_DONE, Stage.DONE) and run.finished_at:
        missing = select_missing_fiches(run).filter(created_at__lt=run.created_at)
        if titles := list(missing.values_list("title", flat=True)[: MAX_MISSING + 1]):
            message = gettext("Published earlier from this list, not imported now, and still online: %(names)s.")
            notes.append(message % {"names": " ; ".join(titles[:MAX_MISSING] + ["…"] * (len(titles) > MAX_MISSING))})
    return notes


def get_review_warning(fiche: Contribution) -> str:
    """Return why somebody must read this imported fiche before it is published, or ""."""
    is_waiting = fiche.state == State.PROPOSED or fiche.has_waiting_revision
    if fiche.origin != Origin.IMPORT or not is_waiting:
        return ""
    row = ImportRow.objects.filter(contribution=fiche).order_by("pk").last()
    return f"{row.doubt} {_get_privacy_warning(row)}".strip() if row else ""


def _get_privacy_warning(row: ImportRow) -> str:
    if row.problem == ImportRow.WITHDRAWN:
        return gettext("Its row was hidden or struck through in the imported file. Check that it still applies.")
    if row.problem == ImportRow.SECRET:
        return gettext("The imported file may mark it as confidential. Ask the file’s author before publishing it.")
    if row.has_personal_data:
        return gettext(
            "The import found what may be a person’s name, mobile, email or home address. Publish it only with their"
            " consent."
        )
    return ""


def select_missing_fiches(run: ImportRun) -> QuerySet[Contribution]:
    """Select the fiches that are missing from the file: published, from the same source, and matched by no row."""
    fiches = Contribution.objects.filter(source=run.source, origin=Origin.IMPORT, state=State.PUBLISHED)
    fiches = fiches.filter(territories_queries.match_within([run.territory_id], "territory"))
    return fiches.exclude(pk__in=run.rows.exclude(contribution=None).values("contribution")).order_by("pk")


def list_guessed_themes(run: ImportRun) -> dict[str, str]:
    """Return {category in the file: theme name} for the guesses that the user should check.

    A category that has the same name as its theme is left out, and so is one whose theme the user changed.
    """
    themes = list_theme_names(run.situation)
    names = {theme.slug: theme.names for theme in themes}
    return {
        category: names[slug][get_language_code() == "en"]
        for category, slug in run.themes.items()
        if category
        and slug in names
        and text.fold(category) not in map(text.fold, (slug, *names[slug]))
        and slug == mapping.guess_theme(category, themes)
    }


def find_categories_and_duplicates(run: ImportRun) -> tuple[list[str], list[str]]:
    """Return (categories, duplicates) for the file.

    The duplicates are the titles that several rows share, and the identifiers that appear with different titles.
    """
    categories: dict[str, None] = {}
    seen: set[int] = set()  # hashes of titles
    named: dict[str, int] = {}  # identifier → hash of its first title, to save memory
    shared: dict[str, None] = {}
    columns = {
        target: [column for column, each in run.ordered_mapping.items() if each == target]
        for target in ("theme", "title", synonyms.ID)
    }
    for cells in (
        run.rows.filter(problem__in=ImportRow.READABLE).values_list("cells", flat=True).iterator(chunk_size=500)
    ):
        content = ", ".join(cells[column] for column in columns["theme"] if cells.get(column))
        if content and len(categories) < MAX_CATEGORIES:
            categories.setdefault(content)
        title = truncate_title(" ".join(cells[column] for column in columns["title"] if cells.get(column)))[0]
        if title and hash(title) in seen:
            shared.setdefault(title)
        seen.add(hash(title))
        for column in columns[synonyms.ID]:
            if cells.get(column) and named.setdefault(cells[column], hash(title)) != hash(title):
                shared.setdefault(cells[column])
    return list(categories), list(shared)


def guess_default_theme(run: ImportRun, themes: Sequence[mapping.ThemeNames]) -> str:
    """Guess a theme for a file that has no theme column.

    Use the theme of most of the first rows. Without a majority, try the source's name, then the commonest theme.
    """
    text_columns = [column for column, target in run.mapping.items() if target in ("title", "text", synonyms.KEYWORDS)]
    rows = run.rows.filter(problem__in=ImportRow.READABLE).values_list("cells", flat=True)[:MAX_CATEGORIES]
    content = [" ".join(cells[column] for column in text_columns if cells.get(column)) for cells in rows]
    guessed = Counter(mapping.guess_theme(each, themes) for each in content)
    del guessed[""]
    slug, count = next(iter(guessed.most_common(1)), ("", 0))
    return slug if 2 * count > len(content) else mapping.guess_theme(run.source, themes) or slug


def count_outcomes(run: ImportRun) -> dict[str, int]:
    """Count rows by outcome, plus the unprocessed ones as `waiting`; they sum to `run.total`."""
    each = {outcome.value: Count("pk", filter=Q(outcome=outcome.value)) for outcome in Outcome}
    found: dict[str, int] = run.rows.aggregate(**each, waiting=Count("pk", filter=Q(outcome="")))
    return found


def count_done(run: ImportRun) -> int:
    return run.total - run.rows.filter(Q(is_undone=False) if run.stage == Stage.UNDOING else Q(outcome="")).count()


def can_resume(run: ImportRun) -> bool:
    return run.stage == Stage.WAITING or (run.stage == Stage.STOPPED and run.rows.exclude(cells={}).exists())


def list_pending_run_ids() -> list[int]:
    return list(ImportRun.objects.filter(stage__in=RUNNING_STAGES).order_by("id").values_list("pk", flat=True))


def iter_report_rows(run: ImportRun) -> Iterator[ImportRow]:
    return run.rows.select_related("contribution").order_by("number").iterator(chunk_size=500)
