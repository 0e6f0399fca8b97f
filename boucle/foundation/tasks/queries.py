"""Reads: tasks of a situation, of somebody, of what they come from; those that are late."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from django.db.models import Case, F, Q, QuerySet, When
from django.urls import reverse

from boucle.foundation.accounts import queries as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import clock, text, tokens
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import engine
from boucle.foundation.tasks.enums import OPEN
from boucle.foundation.tasks.models import Step, Task

SIGNER = tokens.TokenSigner("boucle.tasks.entrusted")
IS_EXERCISE = Case(When(Q(situation=None) | Q(situation__nature__in=PUBLIC_NATURES), then=0), default=1)
SOON_FIRST = (IS_EXERCISE, "-is_rescue", F("due_at").asc(nulls_last=True), "id")


@dataclass(frozen=True)
class Group:
    """The tasks of one role, those due first before the others; an empty role: given to people only."""

    role: str
    tasks: list[Task]
    tally: engine.Tally


def select_tasks() -> QuerySet[Task]:
    """With whom they name, and where they come from."""
    return Task.objects.select_related("territory", "situation__territory", "origin", "owner", "ended_by").order_by(
        *SOON_FIRST
    )


def by_uid(uid: UUID) -> Task | None:
    return select_tasks().filter(uid=uid).first()


def of_situation(situation: Situation) -> QuerySet[Task]:
    return select_tasks().filter(situation=situation)


def of_origin(contribution: Contribution) -> QuerySet[Task]:
    """What was to be done because of a section, a lesson, a proposal; open ones first."""
    return select_tasks().filter(origin=contribution).order_by(F("ended_at").desc(nulls_first=True), *SOON_FIRST)


def grouped(tasks: Iterable[Task], now: datetime | None = None) -> list[Group]:
    """By role, in the order of the alphabet; people's own last."""
    found: defaultdict[str, list[Task]] = defaultdict(list)
    for task in tasks:
        found[task.role].append(task)
    roles = sorted(found, key=lambda role: (role == "", text.fold(role)))
    moment = now or clock.now()
    return [Group(role, found[role], engine.tally(found[role], moment)) for role in roles]


def of(user: User) -> QuerySet[Task]:
    """What somebody has to do now."""
    return select_tasks().filter(owner=user, standing__in=OPEN)


def done_by(user: User, since: datetime) -> QuerySet[Task]:
    """What somebody ended since a moment, last first."""
    return select_tasks().filter(ended_by=user, ended_at__gte=since).order_by("-ended_at", "-id")


def for_roles(user: User) -> QuerySet[Task]:
    """Open tasks that were given to a role and that nobody has taken, where somebody sees everything."""
    held = accounts.scopes_of(user).filter(accounts.having(Right.SEE), theme__isnull=True)
    places = accounts.inside_of(held).order_by().values("pk")
    return select_tasks().filter(territory__in=places, owner__isnull=True, standing__in=OPEN).exclude(role="")


def late(now: datetime | None = None) -> QuerySet[Task]:
    """Open past their moment: what outlives its situation too; not what was asked at once a moment ago."""
    moment = now or clock.now()
    tasks = select_tasks().filter(standing__in=OPEN, due_at__lt=moment)
    return tasks.exclude(created_at__gt=moment - engine.AT_ONCE, due_at__gt=F("created_at") - engine.AT_ONCE)


def steps(task: Task) -> QuerySet[Step]:
    """Its story, with the people."""
    return task.steps.select_related("by", "owner").order_by("number")


def select_possible_owners(task: Task) -> QuerySet[User]:
    """To whom a task may be given: the members who see everything where it is, and whoever holds it now."""
    scopes = Scope.objects.filter(accounts.covering(task.territory_id, None), accounts.having(Right.SEE))
    here = Q(pk__in=scopes.order_by().values("user"), is_active=True)
    return User.objects.filter(here | Q(pk=task.owner_id)).order_by("name", "id")


def make_answer_link(contact: Contact) -> str:
    """The address by which somebody without an account answers for what was entrusted to them. Signed, without an end:
    it opens nothing once their details are deleted."""
    return reverse("tasks:entrusted", args=[SIGNER.sign(contact.pk)])


def by_token(token: str) -> Contact | None:
    """None for a token that is forged, or of somebody whose details are gone."""
    pk = SIGNER.unsign(token)
    return Contact.objects.filter(pk=pk).first() if pk else None


def entrusted_to(contact: Contact) -> QuerySet[Task]:
    """Open ones first, then what ended last."""
    tasks = select_tasks().filter(entrusted__contact=contact)
    return tasks.order_by(F("ended_at").desc(nulls_first=True), *SOON_FIRST)
