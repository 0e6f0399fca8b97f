"""Copy the public parts of another territory's plan into a new, private plan."""

import re
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.conf import settings
from django.db import models, transaction
from django.utils.translation import gettext as _

from boucle.before.plans import actions, queries
from boucle.before.plans.copying import engine
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.models import Card, Measure, Message, Plan, Return, Section
from boucle.before.plans.printing import content
from boucle.before.plans.printing.content import NumberedSection, PlanContent
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.records.actions import editing as entries_editing
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.models import Territory

# Risks, sites, shelters, equipment and people belong to the neighbour: those lists show the town's own.
PORTABLE_ENTRIES = (Card, Message, Return)
MEASURE_FIELDS = ("title", "detail", "role", "discipline", "moment", "minutes")
LOCAL_FIELDS = ("name", "address", "place", "meeting_point")


@transaction.atomic
def copy_plan(*, source: Plan, territory: Territory, user: User, name: str, form_key: UUID | None = None) -> Plan:
    """Copy the public content of `source` into draft sections that credit it. Idempotent on `form_key`."""
    if not source.is_public:
        raise NotAllowedError(_("This plan is not public, so it cannot be copied."))
    plan = actions.create_plan(territory=territory, user=user, name=name, form_key=form_key)
    if plan.sections.exists():
        return plan
    public = content.load_plan_content(source, is_staff=False)
    copier = _Copier(plan, user, source, engine.build_local_pattern(_list_local_names(public)))
    above: list[Section] = []
    for numbered in public.sections:
        above = above[: numbered.depth - 1]
        above.append(copier.copy_section(numbered, above[-1] if above else None))
    plan.sections.update(is_model=True)  # the copied sections meet no legal requirement until they are reviewed
    introduction = copier.adapt(Plan, "introduction", source.introduction)
    return actions.update_plan(plan=plan, user=user, introduction=introduction)


def _list_local_names(public: PlanContent) -> list[str]:
    """Return the names that belong to the source town: its communes, and the names and addresses of its entries."""
    names = [public.plan.territory.name, *queries.list_communes(public.plan).values_list("name", flat=True)]
    return names + [getattr(entry, field, "") for entry in public.iter_entries() for field in LOCAL_FIELDS]


@dataclass
class _Copier:
    plan: Plan
    user: User
    source: Plan
    local_pattern: re.Pattern[str]

    def copy_section(self, numbered: NumberedSection, parent: Section | None) -> Section:
        original = numbered.section
        contribution = numbered.section.contribution
        url = settings.ORIGIN + queries.build_section_url(contribution.reference)
        credit = {"plan": self.source.name, "territory": self.source.territory.name, "url": url}
        section = sections_actions.add_section(
            plan=self.plan,
            user=self.user,
            parent=parent,
            evidence=_("text adapted from “%(plan)s” (%(territory)s), %(url)s") % credit,
            **{name: self.adapt(type(contribution), name, getattr(contribution, name)) for name in ("title", "text")},
            **{name: getattr(original, name) for name in ("phase", "hazard", "discipline", "content", "review_months")},
        )
        for measure in numbered.measures:
            values = {name: self.adapt(Measure, name, getattr(measure, name)) for name in MEASURE_FIELDS}
            sections_actions.add_measure(section=section, user=self.user, **values)
        if numbered.entry_list and (type_ := numbered.entry_list.type).model in PORTABLE_ENTRIES:
            drafts = [
                entries_editing.EntryDraft(
                    {name: self.adapt(type_.model, name, getattr(row.entry, name)) for name in type_.fields}
                )
                for row in numbered.entry_list.rows
            ]
            entries_editing.add_entries(entry_set=SectionEntries(section), user=self.user, drafts=drafts)
        return section

    def adapt(self, model: type[models.Model], name: str, value: Any) -> Any:
        """Replace the source plan's place names and contact details in `value` with a placeholder.

        A shorter placeholder is used if the result would exceed the field's maximum length.
        """
        if isinstance(value, list):
            return [self.adapt(model, name, each) for each in value]
        if not isinstance(value, str):
            return value
        limit = getattr(model._meta.get_field(name), "max_length", None)
        adapted = self.local_pattern.sub(_("[to complete]"), value)
        return self.local_pattern.sub("…", value) if limit and len(adapted) > limit else adapted
