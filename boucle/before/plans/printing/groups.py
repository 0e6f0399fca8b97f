"""The pages of a printed plan about its other authorities: who has approved it, and a group's mayors."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from boucle.before.plans.adoption import approvals
from boucle.before.plans.printing.content import PlanContent
from boucle.before.town.records import numbers
from boucle.foundation.core import formatting, phones
from boucle.foundation.documents.blocks import Part, Table


def list_mayor_parts(whole_plan: PlanContent) -> Iterator[Part]:
    """Yield each commune's number at night: its mayor's if it lets its group read names, and its duty line."""
    if not (whole_plan.is_staff and whole_plan.is_pics):
        return
    communes = approvals.list_communes(whole_plan.plan)
    mayors = {each.town_id: each.contact for each in whole_plan.mayors}
    lines = numbers.map_duty_lines([each.pk for each in communes])
    rows = []
    for commune in communes:
        mayor = mayors.get(commune.pk)
        own = [phones.format_for_display(each, commune.country) for each in phones.split(mayor.phone if mayor else "")]
        line = phones.format_for_display(lines[commune.pk], commune.country) if commune.pk in lines else ""
        rows.append((commune.name, mayor.name if mayor else "", "\n".join(own) or _("Not given"), line))
    if rows:
        head = (_("Commune"), _("Mayor"), _("Mayor’s number, day and night"), _("Duty line or town hall"))
        yield Part(_("The mayors"), blocks=[Table("", head, rows)])


def list_approval_parts(whole_plan: PlanContent) -> Iterator[Part]:
    rows = [
        (each.authority, formatting.format_date(each.on) if each.on else _("Not recorded"))
        for each in approvals.list_approvals(whole_plan.plan)
    ]
    if rows:
        yield Part(_("Approvals"), blocks=[Table("", (_("Authority"), _("Date of the decision")), rows)])
