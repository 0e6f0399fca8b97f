"""Queries on the teams and roles of a crisis, their members and their tasks."""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.db.models import Q, QuerySet

from boucle.before.plans.activation import duties, recipients
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import Message, Room, Seat, Team
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.accounts.models import User
from boucle.foundation.core import fast_select, text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.models import Task, TaskQuerySet

MAX_TASK_MESSAGES = 20
# Each takes a team and a street, and returns a part of the team's page, with its `template` and `offline_urls`.
SURVEY_FINDERS: list[Callable[[Team, str], dict[str, Any]]] = []


def list_roles(room: Room) -> list[str]:
    """Return the roles known in this crisis: those of its teams, its tasks, its room and the town."""
    roles = [
        *select_teams(room.situation).values_list("name", flat=True),
        *room.situation.tasks.order_by("id").values_list("role", flat=True),
        *room.roles,
        *(fit(Task, "role", person.function) for person in recipients.list_town_people(room.situation.territory)),
    ]
    return sorted({text.fold(role): role for role in reversed(roles) if role}.values(), key=text.fold)


def match_role(room: Room, typed: str) -> str:
    """Return the known team or role that differs from `typed` only by capitals and accents, or else `typed`."""
    typed = text.clean_line(typed)
    return next((known for known in list_roles(room) if text.fold(known) == text.fold(typed)), typed)


def list_own_role_cards(room: Room, user: User, seat: Seat | None) -> list[duties.RoleCard]:
    """Return the standing duties of the role that a member took in the room, or else of their roles in the plan."""
    cards = duties.list_role_cards(room.pk)
    if not cards:
        return []
    if seat and (taken := duties.select_cards(cards, [seat.role])):
        return taken
    planned = duties.get_roles_by_member(room.pk)
    return duties.select_cards(cards, planned.get(user.pk, []))


def list_task_messages(task: Task) -> list[str]:
    """Return the texts of the incoming messages that led to an open task, urgent ones first.

    Messages that staff have not read are left out. The texts are not copied into the task, so that erasing a resident's
    report leaves no trace.
    """
    messages = Message.objects.filter(signal__tasks=task, is_unread=False, copies=None).order_by("-is_urgent", "pk")
    if not task.is_open:
        return []
    texts = [f"{each.text}\n{each.concerned}".strip() for each in messages.defer("photo")[:MAX_TASK_MESSAGES]]
    sent_for = messages.filter(origin=Origin.LOG).values("case")  # a team sent from a case or from its request
    asked = select_open_needs().filter(Q(case__in=sent_for) | Q(case__merged_into__in=sent_for))
    texts += asked.filter(attention_at=None).values_list("contribution__text", flat=True)[:MAX_TASK_MESSAGES]
    return [each for each in dict.fromkeys(texts) if text.clean_line(each) != task.title]


def select_teams(situation: Situation) -> QuerySet[Team]:
    return situation.teams.filter(merged_into=None)


def find_team(situation: Situation, name: str) -> Team | None:
    return next((each for each in select_teams(situation) if text.fold(each.name) == text.fold(name)), None)


def find_team_path(contact: Contact) -> str:
    """A closed crisis's team has no page once its tasks have ended. Its members' own links still show these."""
    team = Team.objects.filter(members__contact=contact, situation__closed_at=None).first()
    return team.path if team else ""


def find_survey(team: Team, street: str) -> dict[str, Any]:
    return next(filter(None, (find(team, street) for find in SURVEY_FINDERS)), {})


def select_contacts(team: Team) -> QuerySet[Contact]:
    return Contact.objects.filter(team_member__team=team).order_by("pk")


def build_sms_prefix(team: Team) -> str:
    """Return the start of the batch of each SMS about a team's streets or link."""
    return f"team:{team.pk}:"


def select_team_tasks(team: Team) -> TaskQuerySet:
    roles = set(team.situation.tasks.values_list("role", flat=True))
    spellings = [role for role in roles if text.fold(role) == text.fold(team.name)]
    return tasks_queries.list_situation_tasks(team.situation).filter(role__in=spellings)


@dataclass(frozen=True)
class RoleSeats:
    """A role and its current holders. A seat records that one member holds one role."""

    role: str
    seats: list[Seat]
    left: Seat | None  # the last holder's seat, if the role is now vacant


def list_role_seats(room: Room) -> list[RoleSeats]:
    seats: defaultdict[str, list[Seat]] = defaultdict(list)
    for seat in room.seats.select_related("user").order_by("since", "id"):
        seats[seat.role].append(seat)
    roles = []
    for role in seats:
        current = [seat for seat in seats[role] if seat.until is None]
        last_seat = None if current else max(seats[role], key=lambda seat: (seat.until, seat.pk))
        roles.append(RoleSeats(role, current, last_seat))
    return sorted(roles, key=lambda each: (not each.seats, text.fold(each.role)))


def find_team_with_link(pk: int) -> Team | None:
    return next(iter(_list_with_link(pk=pk)), None)


@fast_select.cache_sql
def _list_with_link(*, pk: int) -> QuerySet[Team]:
    return Team.objects.select_related("situation__territory", "situation__room").exclude(link_key="").filter(pk=pk)
