"""Save a power cut test, and carry its result into the plan. What somebody edited or deleted stays as they left it."""

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.before.dominos.enums import Confidence
from boucle.before.dominos.inventory import actions as inventory_actions
from boucle.before.dominos.models import Cut, Dependency, Part, PowerCut, Service
from boucle.before.dominos.models.provenance import Figure
from boucle.before.dominos.power_cut import draft, queries
from boucle.before.dominos.queries import figures
from boucle.before.dominos.queries.figures import FigureSource
from boucle.before.dominos.schedules import actions as schedules_actions
from boucle.before.plans import rules as plans_rules
from boucle.before.plans.models import Plan
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, tiles
from boucle.foundation.core.languages import site_language
from boucle.foundation.situations.enums import Hazard, Phase
from boucle.foundation.tasks import actions as tasks_actions

START_MINUTE = 8 * 60
TASK_DELAY = timedelta(days=90)
# The plan's own sites stay confidential even if the inventory is published.
PUBLIC_CODES = (draft.GRID, draft.MOBILE, draft.PUMP, draft.WATER)


@transaction.atomic
def save_answers(*, plan: Plan, user: User, answers: dict[str, Any]) -> list[str]:
    """Create or update the plan's test. Return the names of the services where an edit overrules the answers."""
    _lock(plan, user)
    with site_language():
        test = queries.find_power_cut(plan) or _create_test(plan, user)
        test.answers = answers
        wanted = draft.build_draft(plan, answers)
        services = _save_services(test, wanted, user)
        overruled = _save_needs(test, wanted, services, user)
        _delete_former_services(test, wanted, services)
        _save_cut(test, services[draft.GRID], user)
    test.save()
    inventory_actions.bump_revision(test.inventory)
    if test.section is not None:
        add_to_plan(test=test, user=user)
    return overruled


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


def _lock(plan: Plan, user: User) -> None:
    plans_rules.check_manage(plan, user)
    Plan.objects.select_for_update().values_list("pk").get(pk=plan.pk)


def _create_test(plan: Plan, user: User) -> PowerCut:
    name = _("Power cut: %(town)s") % {"town": plan.territory.name}
    inventory = inventory_actions.create_inventory(territory=plan.territory, user=user, name=name)
    return PowerCut(plan=plan, inventory=inventory, written={"services": {}, "needs": {}, "tasks": {}})


def _save_services(test: PowerCut, wanted: draft.Draft, user: User) -> dict[str, Service]:
    services = {each.code: each for each in test.inventory.services.all()}
    written = test.written["services"]
    if draft.GRID not in services:  # nothing can be cut without it, so it comes back with its dependencies
        written.pop(draft.GRID, None)
        needs = test.written["needs"]
        test.written["needs"] = {key: needs[key] for key in needs if key.split()[1] != draft.GRID}
    for site in wanted.sites:
        service = services.get(site.code)
        before = written.get(site.code)
        fields = site.fields
        previous = None
        if service is None and before is None:
            service = Service(inventory=test.inventory, code=site.code, place=test.plan.territory, **fields)
            service.is_open = site.code in PUBLIC_CODES
        elif service is None or before in (None, fields):
            continue
        else:
            previous = figures.serialize_figures(service)
            _update_unedited(service, before, fields)
        service.tile = None if service.lat is None or service.lon is None else tiles.encode(service.lat, service.lon)
        service.is_open = service.is_open and not service.must_be_private
        service.save()
        known = [] if site.people is None else [Figure.PEOPLE]
        source = FigureSource(_("the town’s power cut test"), Confidence.ESTIMATED, clock.today(), known)
        inventory_actions.record_provenance(service, previous, source, user)
        services[site.code] = service
        written[site.code] = fields
    return services


def _update_unedited(service: Service, before: dict[str, Any], fields: dict[str, Any]) -> None:
    edited = {name for name in before if getattr(service, name) != before[name]}
    point = {"lat", "lon"}
    for name in fields.keys() - (edited | point if edited & point else edited):
        setattr(service, name, fields[name])


def _save_needs(test: PowerCut, wanted: draft.Draft, services: dict[str, Service], user: User) -> list[str]:
    rows = Dependency.objects.filter(service__inventory=test.inventory, group="").select_related("service", "supplier")
    stored = {f"{need.service.code} {need.supplier.code}": need for need in rows}
    written = test.written["needs"]
    overruled = set()
    for (code, supplier), reserve in wanted.needs.items():
        if code not in services or supplier not in services:
            continue
        key = f"{code} {supplier}"
        value = {"minutes": list(reserve.minutes), "is_assumed": reserve.is_assumed}
        need = stored.get(key)
        if _get_minutes(need) != written.get(key, {}).get("minutes"):
            if not reserve.is_assumed and _get_minutes(need) != value["minutes"]:
                overruled.add(services[code].name)
        elif value != written.get(key):
            _save_need(need or Dependency(service=services[code], supplier=services[supplier]), reserve, user)
            written[key] = value
    for key in (written.keys() & stored.keys()) - {" ".join(pair) for pair in wanted.needs}:
        need = stored[key]
        if _get_minutes(need) == written[key]["minutes"] and not need.service.challenges.filter(dependency=need):
            need.delete()
            del written[key]
        else:
            overruled.add(need.service.name)
    return sorted(overruled)


def _get_minutes(need: Dependency | None) -> list[int] | None:
    return [need.low, need.likely, need.high] if need else None


def _save_need(need: Dependency, reserve: draft.Reserve, user: User) -> None:
    # An answer that confirms an assumed autonomy changes its source, though not its value.
    previous = figures.serialize_figures(need) | {Figure.AUTONOMY.value: ""} if need.pk else None
    need.low, need.likely, need.high = reserve.minutes
    need.save()
    confidence = Confidence.ASSUMED if reserve.is_assumed else Confidence.ESTIMATED
    source = FigureSource(
        reserve.source or _("the town’s power cut test"), confidence, clock.today(), [Figure.AUTONOMY]
    )
    inventory_actions.record_provenance(need, previous, source, user)


def _delete_former_services(test: PowerCut, wanted: draft.Draft, services: dict[str, Service]) -> None:
    written = test.written["services"]
    for code in (written.keys() & services.keys()) - {site.code for site in wanted.sites}:
        service = services[code]
        parts = Part.objects.filter(Q(service=service) | Q(supplier=service))
        uses = (service.needs, service.feeds, service.challenges, parts, Cut.objects.filter(service=service))
        is_edited = any(getattr(service, name) != value for name, value in written[code].items())
        if not is_edited and not any(rows.exists() for rows in uses):
            service.delete()
            del written[code]


def _save_cut(test: PowerCut, grid: Service, user: User) -> None:
    test.schedule = test.schedule or schedules_actions.create_schedule(
        inventory=test.inventory, user=user, name=_("Town-wide power cut"), day=clock.today()
    )
    end = START_MINUTE + test.answers["duration"]
    test.schedule.cuts.update_or_create(service=grid, start=START_MINUTE, defaults={"end": end})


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
