"""Attach a run (a simulated outage) to a plan section, and copy the run's risks and measures into the plan."""

from uuid import UUID, uuid5

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.dominos import wording
from boucle.before.dominos.models import Attachment, Measure, Schedule
from boucle.before.plans import rules
from boucle.before.plans.actions import invalidate_pages
from boucle.before.plans.enums import Speaker
from boucle.before.plans.models import Measure as PlanMeasure
from boucle.before.plans.models import Section
from boucle.before.plans.notes import actions as notes_actions
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError

NOTE_KEY_NAMESPACE = UUID("0198c7a2-5e0f-7c31-9d54-6a1b2f8e4d70")


@transaction.atomic
def attach_run(*, schedule: Schedule, section: Section, user: User) -> Attachment:
    """Attach a run to a plan section. The inventory must be published, because sections are public."""
    rules.check_write(section, user)
    if not schedule.inventory.is_open:
        raise NotAllowedError(_("Make the inventory public first: the section shows its figures to everyone."))
    created, _new = Attachment.objects.get_or_create(
        schedule=schedule, section=section, defaults={"attached_at": clock.now()}
    )
    invalidate_pages(section.plan)
    return created


@transaction.atomic
def detach_run(*, attachment: Attachment, user: User) -> None:
    rules.check_write(attachment.section, user)
    section = attachment.section
    attachment.delete()
    invalidate_pages(section.plan)


@transaction.atomic
def copy_measure_to_plan(*, section: Section, measure: Measure, user: User, role: str) -> PlanMeasure:
    rules.check_write(section, user)
    existing = section.measures.filter(title=fit(PlanMeasure, "title", measure.name)).first()
    if existing is not None:
        return existing
    moment = fit(PlanMeasure, "moment", wording.format_availability(measure))
    return sections_actions.add_measure(section=section, user=user, title=measure.name, role=role, moment=moment)


@transaction.atomic
def create_risk_note(*, attachment: Attachment, section: Section, user: User, risk: str, text: str) -> Contribution:
    """Add a note about a knock-on risk to a section, unless that note already exists.

    The note is published immediately if the user manages the plan. Raise NotAllowedError if the section is not public
    or belongs to another plan.
    """
    rules.check_write(attachment.section, user)
    if section.plan_id != attachment.section.plan_id:
        raise NotAllowedError(_("This section belongs to another plan."))
    by = lifecycle_rules.Principal(user=user)
    created = notes_actions.submit_note(
        section=section, text=text, speaker=Speaker.SERVICE, by=by, form_key=build_note_key(attachment, section, risk)
    )
    if created.is_new and rules.can_manage(section.plan, user):
        return lifecycle_actions.publish(contribution=created.contribution, by=by)
    return created.contribution


def build_note_key(attachment: Attachment, section: Section, risk: str) -> UUID:
    """Return an idempotency key, so that a run adds at most one note about a given risk to a section."""
    return uuid5(
        NOTE_KEY_NAMESPACE, f"{attachment.schedule.inventory.slug}/{attachment.schedule.slug}/{section.pk}/{risk}"
    )


@transaction.atomic
def create_risk_section(*, section: Section, user: User, risk: str) -> Section:
    """Create a draft subsection about a knock-on risk, unless it exists. The plan's staff then write its text."""
    rules.check_manage(section.plan, user)
    existing = section.children.filter(contribution__title=fit(Contribution, "title", risk)).first()
    if existing is not None:
        return existing
    return sections_actions.add_section(
        plan=section.plan, user=user, title=fit(Contribution, "title", risk), parent=section, hazard=section.hazard
    )
