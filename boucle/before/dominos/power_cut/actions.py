"""Save a power cut test, and carry its result into the plan. What somebody edited or deleted stays as they left it."""

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.dominos.models import PowerCut
from boucle.before.dominos.power_cut import draft, queries
from boucle.before.plans import rules as plans_rules
from boucle.before.plans.models import Plan
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.models import Refuge
from boucle.before.town.records import types
from boucle.before.town.records.actions import editing
from boucle.before.town.records.sets import TownEntries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.situations.enums import Hazard, Phase
from boucle.foundation.tasks import actions as tasks_actions

TASK_DELAY = timedelta(days=90)


@transaction.atomic
def save_answers(*, plan: Plan, user: User, answers: dict[str, Any]) -> None:
    _lock(plan, user)
    test = queries.find_power_cut(plan) or PowerCut(plan=plan, written={"key": f"plans/{plan.slug}", "tasks": {}})
    test.answers = answers | _save_shelters(plan, user, answers)
    test.save()
    if test.section is not None:
        add_to_plan(test=test, user=user)


@transaction.atomic
def add_to_plan(*, test: PowerCut, user: User, replaces: int | None = None) -> None:
    """Create or update the section and the tasks. An edited text is kept, unless `replaces` is its version number."""
    _lock(test.plan, user)
    test.refresh_from_db()
    with site_language():
        test.section = test.section or sections_actions.add_section(
            plan=test.plan,
            user=user,
            parent=test.plan.sections.filter(hazard=Hazard.SHEDDING)
            .exclude(contribution__state__in=draft.REMOVED_STATES)
            .first(),
            title=_("Effects of a power cut"),
            text=_("The town has studied what a power cut would stop. The details are for the crisis staff."),
            phase=Phase.BEFORE,
        )
        state = queries.get_section_state(test)
        if state == "outdated" or (state == "edited" and replaces):
            # Sites are named in the staff text only, which stays private if the section is published.
            text = queries.format_staff_text(test)
            saved = sections_actions.save_staff_text(section=test.section, user=user, text=text, seen=replaces)
            test.written["text"] = saved.number
        _save_tasks(test, user)
    test.save()


def _save_shelters(plan: Plan, user: User, answers: dict[str, Any]) -> dict[str, str]:
    """Write each shelter's hours of power on its record. Return their answers, which are now empty."""
    shelters = TownEntries(plan.territory, types.BY_MODEL[Refuge])
    saved = {}
    for shelter in shelters.select():
        name = f"generator_shelter-{shelter.pk}"
        if (hours := answers.get(name, "")) not in ("", draft.UNTIMED):
            editing.update_entry(
                entry_set=shelters, entry=shelter, user=user, fields={"hours_without_power": float(hours)}
            )
            saved[name] = ""
    return saved


def _lock(plan: Plan, user: User) -> None:
    plans_rules.check_manage(plan, user)
    Plan.objects.select_for_update().values_list("pk").get(pk=plan.pk)


def _save_tasks(test: PowerCut, user: User) -> None:
    """Create a task per new gap. A task that nobody touched is dropped when its gap closes, and reopened with it."""
    assert test.section is not None
    gaps = queries.compute_result(test).gaps
    tasks = queries.list_tasks(test)
    steps = test.written["tasks"]
    for gap, task in tasks.items():
        if task.is_open != (gap in gaps) and task.steps.count() == steps[gap] and not task.files.exists():
            if task.is_open:
                tasks_actions.drop_task(task=task, by=user, reason=_("The power cut test no longer shows this gap."))
            else:
                tasks_actions.reopen_task(task=task, by=user)
            steps[gap] += 1
    new = [gap for gap in gaps if gap not in tasks]
    due_at = clock.now() + TASK_DELAY
    origin = test.section.contribution
    drafts = [
        tasks_actions.TaskDraft(
            gaps[gap], owner=user, due_at=due_at, origin=origin, form_key=queries.build_task_key(test, gap)
        )
        for gap in new
    ]
    tasks_actions.create_tasks(territory=test.plan.territory, drafts=drafts, by=user)
    steps.update(dict.fromkeys(new, 1))
