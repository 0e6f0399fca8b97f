"""Queries for the start page, the task form and the field staff's pages."""

from datetime import timedelta

from django.db.models import Q, QuerySet

from boucle.before.plans.activation import recipients
from boucle.before.plans.models import Scenario
from boucle.during.crisis.models import FieldMember, Message, Room
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.core import clock, text
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

SAME_CRISIS_PERIOD = timedelta(minutes=30)
MAX_SCENARIOS = 50
MAX_TASK_MESSAGES = 20


def list_scenarios(territory: Territory, user: accounts_queries.AnyUser) -> list[Scenario]:
    """Return the scenarios that the user may activate in the territory or in a commune inside it."""
    scenarios = Scenario.objects.filter(
        territories_queries.match_within([territory.pk], "plan__territory"),
        plan__territory__in=accounts_queries.list_coordinated_territories(user),
    )
    return list(scenarios.select_related("plan__territory", "template").order_by("plan", "name")[:MAX_SCENARIOS])


def select_running(territory: Territory) -> QuerySet[Situation]:
    """Select the open situations in and around the territory, exercises included."""
    overlaps = territories_queries.match_containing(territory.pk) | territories_queries.match_within([territory.pk])
    return Situation.objects.running().filter(overlaps).select_related("territory", "activated_by")


def find_same_crisis(territory: Territory, nature: str, scenario: Scenario | None) -> Situation | None:
    """Return an open situation that is probably the same crisis, because it just began or runs the same scenario."""
    is_same = Q(activated_at__gte=clock.now() - SAME_CRISIS_PERIOD)
    if scenario is not None:
        is_same |= Q(activation__scenario=scenario)
    return select_running(territory).filter(is_same, nature=nature).first()


def list_roles(room: Room) -> list[str]:
    """Return the roles known in this crisis: those of its tasks, its field staff, its room and the plan."""
    plan = recipients.find_own_plan(room.situation.territory)
    roles = [
        *room.situation.tasks.order_by("id").values_list("role", flat=True),
        *room.field_members.values_list("role", flat=True),
        *room.roles,
        *(person.function[:60] for person in (recipients.list_people(plan) if plan else ())),
    ]
    return sorted({text.fold(role): role for role in reversed(roles) if role}.values(), key=text.fold)


def list_task_messages(task: Task) -> list[str]:
    """Return the texts of the incoming messages that led to an open task, urgent ones first.

    Messages that staff have not read are left out. The texts are not copied into the task, so that erasing a resident's
    report leaves no trace.
    """
    messages = Message.objects.filter(signal__tasks=task, is_unread=False, copies=None).order_by("-is_urgent", "pk")
    texts = messages.values_list("text", flat=True)[:MAX_TASK_MESSAGES] if task.is_open else ()
    return [each for each in dict.fromkeys(texts) if text.clean_line(each) != task.title]


def list_field_members(room: Room, role: str) -> list[FieldMember]:
    members = room.field_members.select_related("contact")
    return [member for member in members if text.fold(member.role) == text.fold(role)]
