"""Say what an import of projects changes, and what to check. The preview and the saved import share this report."""

from collections.abc import Iterator, Mapping, Sequence

from django.utils.translation import gettext as _

from boucle.commons.imports.report import Display, Outcome, Report
from boucle.commons.opendata.engine import privacy
from boucle.foundation.core.text import truncate
from boucle.together.consultations.budget.actions import ImportedProject
from boucle.together.consultations.models import Consultation, Item


def list_warnings(consultation: Consultation, rows: Sequence[ImportedProject], mapping: Mapping[str, str]) -> list[str]:
    saved = [(row.project, row.item) for row in rows if row.item and not row.project.rejection]
    kept = consultation.items.exclude(pk__in=[row.item.pk for row in rows if row.item]).values_list("text", flat=True)
    renumbered = _(
        "The site does not keep the file’s numbers: %(names)s. Use the site’s numbers, or titles, on paper ballots."
    )
    lists = {
        renumbered: [
            f"{item.text[:40]} ({project.number} → {item.number})"
            for project, item in saved
            if project.number not in (None, item.number)
        ],
        _("Projects that are not in this file, and were kept: %(names)s. Delete any that the file renames."): [*kept],
        _("Columns not imported: %(names)s."): [column for column, name in mapping.items() if not name],
        _("Projects whose place was not found on the map: %(names)s."): [
            item.text
            for project, item in saved
            if (project.address or project.position) and "point" not in item.settings
        ],
    }
    return [template % {"names": ", ".join(names)[:500]} for template, names in lists.items() if names]


def add_row(report: Report[None], row: ImportedProject, country: str, *, has_image: bool) -> None:
    item = row.item
    doubts = _list_row_warnings(row, country)
    if item is None or row.project.rejection:
        report.add(row.project.line, Display(row.project.title), Outcome.LEFT_OUT, *doubts)
        return
    is_changed = has_image or any(getattr(item, name) != value for name, value in (row.before or {}).items())
    outcome = Outcome.choose(is_new=row.before is None, is_changed=is_changed)
    display = Display(
        f"{item.number}. {item.text}", list(_label_values(item).values()), *item.settings.get("point", ())
    )
    report.add(row.project.line, display, outcome, *doubts, describe_changes(row))
    if outcome == Outcome.NEW:
        report.saved_ids.append(item.pk)


def _list_row_warnings(row: ImportedProject, country: str) -> Iterator[str]:
    project = row.project
    if project.rejection:
        message = _("“%(title)s” is not imported: the row says “%(words)s”.")
        yield message % {"title": truncate(project.title), "words": project.rejection}
        if row.item:
            yield _("It was imported earlier, and is still among the projects: delete it if it is withdrawn.")
        return
    if project.cost_note:
        yield project.cost_note
    if found := privacy.find_personal_text([project.title, project.detail, project.address], country):
        yield _("These personal details will be public: %(words)s.") % {"words": ", ".join(found)[:200]}


def describe_changes(row: ImportedProject) -> str:
    """Return a note on an updated project: the fields that changed, and those kept because their cell is empty."""
    if row.before is None or row.item is None:
        return ""
    project = row.project
    old = _label_values(Item(**row.before))
    new = _label_values(row.item)
    given = _label_values(Item(cost=project.cost, detail=project.detail, settings={"address": project.address}))
    changed = [f"{name} ({old[name][:80] or '—'} → {new[name][:80]})" for name in new if old[name] != new[name]]
    kept = [name for name in new if new[name] and not given[name]]
    notes = {_("Changed: %(fields)s."): changed, _("Empty in the file, and kept: %(fields)s."): kept}
    return " ".join(note % {"fields": ", ".join(names)} for note, names in notes.items() if names)


def _label_values(item: Item) -> dict[str, str]:
    cost = "" if item.cost is None else f"{item.cost} €"
    return {_("Cost"): cost, _("Description"): item.detail, _("Address"): item.settings.get("address", "")}
