"""The pages of a printed plan that are filled in by hand."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date

from django.utils import timezone
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from boucle.before.plans.printing.content import PlanContent
from boucle.before.plans.sections.changes import get_adoption_time, list_adoptions, list_changes
from boucle.foundation.core import formatting
from boucle.foundation.documents.blocks import Part, Table

MAX_UPDATES, BLANK_UPDATES, BLANK_ROWS = 20, 3, 20
FORM_HEIGHT_MM = 200


def list_parts(whole_plan: PlanContent) -> Iterator[Part]:
    yield Part(_("Table of updates"), blocks=[_build_updates(whole_plan)])
    log = (_("Day and time"), _("From, to"), _("Event, message or decision, and its follow-up"))
    yield _build_register(_("Blank log"), log, (1, 1, 4))
    household = (_("Surname and first name"), _("Number of people"), _("Address and phone"), _("Special needs"))
    register = (*household, _("Time of arrival"), _("Time of departure"))
    yield _build_register(_("Blank shelter register"), register, (5, 2, 5, 4, 2, 2))
    yield _build_form(_("Blank situation report"), _list_report_headings())
    yield _build_form(_("Blank press release"), _list_release_headings())


def _build_register(title: str, head: Sequence[str], widths: Sequence[int]) -> Part:
    rows = [["\u00a0\n\u00a0"] * len(head)] * BLANK_ROWS
    return Part(title, blocks=[Table("", head, rows, widths=widths)], begins_page=True)


def _build_form(title: str, headings: Sequence[str]) -> Part:
    rows = [(each, "") for each in headings]
    table = Table("", ("", ""), rows, widths=(1, 2), row_height_mm=FORM_HEIGHT_MM // len(rows))
    return Part(title, blocks=[table], begins_page=True)


def _list_report_headings() -> list[str]:
    return [
        _("Number, day and time; sent to"),
        _("What is happening, and where"),
        _("People: to rescue, to transport, to confirm, staying, casualties, safe"),
        _("Orders given, and shelters open"),
        _("Damage, roads and networks"),
        _("Resources in use"),
        _("What we need"),
        _("What comes next, and the time of the next report"),
        _("Name and signature"),
    ]


def _list_release_headings() -> list[str]:
    return [
        _("Number, day and time"),
        _("What has happened: confirmed facts only, and no victim’s name"),
        _("What the town is doing"),
        _("What residents must do"),
        _("Where to find news, and the number to call"),
        _("Time of the next release"),
        _("Approved by; press contact"),
    ]


def _build_updates(whole_plan: PlanContent) -> Table:
    titles = {each.section.pk: f"{each.number} {each.section.contribution.title}" for each in whole_plan.sections}
    changes: defaultdict[date, list[str]] = defaultdict(list)
    plan = whole_plan.plan
    adoptions = list(list_adoptions(plan))
    for milestone in adoptions:
        changes[milestone.on].append(capfirst(milestone.get_type_display()))
    since = get_adoption_time(plan, adoptions[-1]) if adoptions else plan.created_at
    for change in reversed(list_changes(plan, since)):
        if change.section_id in titles:
            changes[timezone.localdate(change.at)].append(titles[change.section_id])
    days = sorted(changes)[-MAX_UPDATES:]
    rows = [(formatting.format_date(day), " · ".join(dict.fromkeys(changes[day]))) for day in days]
    return Table("", (_("Day"), _("What changed")), rows + [("\u00a0", "")] * BLANK_UPDATES)
