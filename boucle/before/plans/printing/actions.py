"""Record that a plan was printed, and freeze a copy of it when it is adopted."""

from dataclasses import replace
from datetime import date, datetime

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.entries import pooled
from boucle.before.plans.enums import ADOPTIONS, MilestoneType
from boucle.before.plans.models import AdoptedCopy, Milestone, Plan
from boucle.before.plans.printing import content, documents
from boucle.before.plans.sections import changes
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, formatting
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.documents import pdf
from boucle.foundation.lifecycle.rules import ForbiddenError


def record_printing(*, plan: Plan, user: User, shown_at: datetime) -> None:
    """Note that the paper plan is up to date. Raise if the plan has changed since the page to print it was shown."""
    if not rules.can_record_printing(plan, user):
        raise ForbiddenError(_("This part of the plan is for its crisis staff."))
    if changes.count_changes(plan, shown_at):
        raise NotAllowedError(_("The plan has just changed: print it again."))
    Plan.objects.filter(pk=plan.pk).update(printed_at=clock.now())


def record_milestone(
    *,
    plan: Plan,
    user: User,
    type: MilestoneType,  # noqa: A002  # the field's name
    on: date,
    note: str = "",
) -> Milestone:
    """Add a milestone. An adoption or a full revision also freezes a copy of the plan, unless it has one."""
    milestone = actions.add_milestone(plan=plan, user=user, type=type, on=on, note=note)
    freeze_copy(milestone)
    return milestone


def freeze_copy(milestone: Milestone) -> None:
    is_new = clock.today() == milestone.written_on
    if milestone.type in ADOPTIONS and is_new and not AdoptedCopy.objects.filter(milestone=milestone).exists():
        # A long plan takes seconds to print, so it is done outside a transaction, which would block SQLite's writers.
        copy = _render_copy(milestone)
        fields = {"content": copy, "pooled_digest": pooled.compute_digest(milestone.plan)}
        AdoptedCopy.objects.get_or_create(milestone=milestone, defaults=fields)


def _render_copy(milestone: Milestone) -> bytes:
    whole_plan = content.load_plan_content(Plan.objects.get(pk=milestone.plan_id), is_staff=True)
    whole_plan = content.strip_personal_data(whole_plan)
    document = documents.build_plan_document(whole_plan, has_forms=False)
    # The adoption may be recorded long after it took place, so the copy gives both dates.
    state = _("%(event)s: %(day)s. Copy of %(today)s, without contact details") % {
        "event": capfirst(milestone.get_type_display()),
        "day": formatting.format_date(milestone.on),
        "today": formatting.format_date(milestone.written_on),
    }
    return pdf.render_pdf(replace(document, state=state))
