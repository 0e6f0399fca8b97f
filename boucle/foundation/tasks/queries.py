"""Queries on tasks by situation, user, origin and deadline."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Case, F, Q, QuerySet, When
from django.urls import reverse

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import clock, text, tokens
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import engine, registry
from boucle.foundation.tasks.models import Task, TaskQuerySet

SIGNER = tokens.TokenSigner("boucle.tasks.entrusted")
IS_EXERCISE = Case(When(Q(situation=None) | Q(situation__nature__in=PUBLIC_NATURES), then=0), default=1)
DEADLINE_ORDER = (IS_EXERCISE, "-is_rescue", F("due_at").asc(nulls_last=True), "id")


@dataclass(frozen=True)
class RoleGroup:
    """The tasks of one role. Tasks that have only an owner are grouped under the empty role."""

    role: str
    tasks: list[Task]
    tally: engine.TaskCounts


def list_tasks() -> TaskQuerySet:
    return Task.objects.select_related("territory", "situation__territory", "origin", "owner", "ended_by").order_by(
        *DEADLINE_ORDER
    )


def list_situation_tasks(situation: Situation) -> TaskQuerySet:
    return list_tasks().filter(situation=situation)


def group_by_role(tasks: Iterable[Task], now: datetime | None = None) -> list[RoleGroup]:
    by_role: defaultdict[str, list[Task]] = defaultdict(list)
    for task in tasks:
        by_role[task.role].append(task)
    roles = sorted(by_role, key=lambda role: (role == "", text.fold(role)))
    as_of = now or clock.now()
    return [RoleGroup(role, by_role[role], engine.count_tasks(by_role[role], as_of)) for role in roles]


def list_user_tasks(user: User) -> QuerySet[Task]:
    return list_tasks().open().filter(owner=user)


def list_ended_by(user: User, since: datetime) -> QuerySet[Task]:
    since = max(since, user.access_ended_at or since)
    return list_tasks().filter(ended_by=user, ended_at__gte=since).order_by("-ended_at", "-id")


def list_unclaimed_tasks(user: User) -> QuerySet[Task]:
    """List the open tasks that have a role but no owner, in the territories where the user operates on every theme."""
    held = accounts_queries.list_scopes(user).filter(accounts_queries.match_right(Right.OPERATE), theme__isnull=True)
    places = accounts_queries.list_covered_territories(held).order_by().values("pk")
    return list_tasks().open().filter(territory__in=places, owner__isnull=True).exclude(role="")


def list_overdue_tasks(now: datetime | None = None) -> QuerySet[Task]:
    """List overdue tasks, even in closed situations. A task due immediately is overdue only after ten minutes."""
    as_of = now or clock.now()
    tasks = list_tasks().open().filter(due_at__lt=as_of)
    return tasks.exclude(
        created_at__gt=as_of - engine.IMMEDIATE_GRACE, due_at__gt=F("created_at") - engine.IMMEDIATE_GRACE
    )


def list_possible_owners(task: Task) -> QuerySet[User]:
    scopes = Scope.objects.filter(
        accounts_queries.match_covering(task.territory_id, None), accounts_queries.match_right(Right.OPERATE)
    )
    here = Q(pk__in=scopes.order_by().values("user"), is_active=True)
    return User.objects.filter(here | Q(pk=task.owner_id)).order_by("name", "id")


def build_contact_path(contact: Contact) -> str:
    """Return the path of a contact's team, or else a signed one, which works until the contact is purged."""
    return find_team_path(contact) or reverse("tasks:entrusted", args=[SIGNER.sign(contact.pk)])


def find_team_path(contact: Contact) -> str:
    return next(filter(None, (find(contact) for find in registry.TEAM_PATH_FINDERS)), "")


def find_contact_by_token(token: str) -> Contact | None:
    pk = SIGNER.unsign(token)
    return Contact.objects.filter(pk=pk).first() if pk else None


def list_contact_tasks(contact: Contact) -> QuerySet[Task]:
    tasks = list_tasks().filter(entrusted__contact=contact)
    return tasks.order_by(F("ended_at").desc(nulls_first=True), *DEADLINE_ORDER)
