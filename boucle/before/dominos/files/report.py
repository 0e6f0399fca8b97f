"""Show an inventory's parsed files in the report that all imports share."""

from django.utils import formats
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.dominos import wording
from boucle.before.dominos.files.parsed_rows import NewDependency, ParsedFiles
from boucle.before.dominos.models import Dependency, Inventory, Service
from boucle.commons.imports.report import Display, Outcome, Report, Row
from boucle.foundation.core import formatting
from boucle.foundation.files.cells import weekly_hours

FILE_LABELS = {
    "services": gettext_lazy("services"),
    "dependencies": gettext_lazy("dependencies"),
    "schedules": gettext_lazy("schedules"),
}


def build_report(inventory: Inventory, parsed: ParsedFiles) -> Report[None]:
    """Call it before saving, since it compares the rows with what is stored."""
    needs = Dependency.objects.filter(service__inventory=inventory).select_related("service", "supplier")
    stored = {(each.service.code, each.supplier.code, each.group): each for each in (needs if parsed.needs else ())}
    new_cuts = {(each.name, each.day, cut) for each in parsed.schedules for cut in each.cuts}
    report = Report[None]()
    rows: dict[tuple[str, int], Row[None]] = {}
    for (file, line), record in parsed.rows.items():
        if isinstance(record, Service):
            display, is_new, is_changed = _describe_service(record), record.pk is None, record.code in parsed.former
        elif isinstance(record, NewDependency):
            former = stored.get((record.service, record.supplier, record.fields["group"]))
            display = _describe_need(record)
            is_new = former is None
            is_changed = any(getattr(former, name, None) != value for name, value in record.fields.items())
        else:
            schedule, cut = record
            hours = "–".join(map(weekly_hours.format_time, (cut.start, cut.end)))
            details = [formats.date_format(schedule.day), schedule.season]
            display = Display(f"{schedule.name} · {cut.tranche or cut.service} · {hours}", details)
            is_new = (schedule.name, schedule.day, cut) in new_cuts
            is_changed = False
        outcome = Outcome.choose(is_new=is_new, is_changed=is_changed)
        rows[file, line] = Row(line, {}, display, outcome)
    for file, problem in sorted(parsed.problems, key=lambda each: each[1].is_kept):
        key = (file, problem.line)
        sentence = _(problem.sentence) % problem.values
        if key in rows:
            rows[key].doubts.append(sentence)
        elif problem.is_kept:
            report.notes.append(f"{_name_row(*key).capitalize()} · {sentence}")
        else:
            rows[key] = Row(problem.line, {}, Display(str(problem.values.get("id", "–"))), Outcome.LEFT_OUT, [sentence])
    for key, row in sorted(rows.items(), key=lambda each: each[1].outcome != Outcome.LEFT_OUT):
        row.source = _name_row(*key)
        report.rows.append(row)
    if report.select(Outcome.LEFT_OUT):
        report.notes.append(_("What a rejected row describes stays as it is, if it was imported earlier."))
    return report


def _name_row(file: str, line: int) -> str:
    return f"{FILE_LABELS[file]}, " + _("line %(line)s") % {"line": line}


def _describe_service(service: Service) -> Display:
    values = {
        **vars(service),
        "kind": service.get_kind_display(),
        "restart": formatting.format_duration(service.restart),
    }
    title = _("%(name)s (%(kind)s): people served %(people)s, restart %(restart)s") % values
    return Display(
        title + (_(", tranche %(tranche)s") % values if service.tranche else ""), (), service.lat, service.lon
    )


def _describe_need(need: NewDependency) -> Display:
    values = {
        **vars(need),
        "autonomy": wording.format_autonomy(*(need.fields[each] for each in ("low", "likely", "high"))),
    }
    return Display(_("%(service)s depends on %(supplier)s, autonomy: %(autonomy)s") % values)
