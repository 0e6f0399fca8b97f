"""Who is notified when a plan is activated: its crisis staff, and the people whom it lists."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.conf import settings
from django.db import transaction
from django.db.models import Q
from django.urls import reverse
from django.utils import formats, timezone, translation

from boucle.before.plans.models import Activation, Measure, Person, Plan, Recipient, Reserve
from boucle.foundation.accounts import queries as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import clock
from boucle.foundation.core.text import fold
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages import actions as messages
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import Letter
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.tasks import actions as tasks
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory

GONE = (State.ARCHIVED, State.WITHDRAWN, State.REJECTED)
NAMED = 30
Given = Sequence[tuple[Measure, Task]]


@dataclass(frozen=True)
class ListedPerson:
    """Somebody whom the plan lists, as measures may name them."""

    contact: Contact | None
    function: str
    names: frozenset[str]  # folded: function, organisation
    disciplines: frozenset[str] = frozenset()
    service_phone: str = ""
    is_on_call_list: bool = False

    @property
    def email(self) -> str:
        return self.contact.email.casefold() if self.contact else ""

    def does(self, measure: Measure) -> bool:
        """By the role itself; else, for whoever answers for a discipline, by that."""
        return fold(measure.role) in self.names or measure.discipline in self.disciplines


def count_emails(plan: Plan, by: User) -> int:
    """How many emails an activation by this member would queue."""
    addresses = {user.email.casefold() for user in list_crisis_staff(plan)} | {
        each.email for each in _list_people(plan)
    }
    return len(addresses - {"", by.email.casefold()})


def list_crisis_staff(plan: Plan) -> list[User]:
    """The members who see everything in the territory of the plan or in one that shares it, and the keepers of its
    sections; not those of the country around."""
    scopes = Scope.objects.filter(accounts.having(Right.SEE), territory__in=plan.place_ids, theme__isnull=True)
    keepers = plan.sections.exclude(contribution__state__in=GONE).exclude(keeper=None)
    here = Q(pk__in=scopes.order_by().values("user")) | Q(pk__in=keepers.order_by().values("keeper"))
    return list(User.objects.filter(here, is_active=True).order_by("pk"))


def _list_people(plan: Plan) -> list[ListedPerson]:
    """Each email address once, with all that it answers for; the order of alert first. Two queries."""
    people: dict[str | int, ListedPerson] = {}
    for index, person in enumerate([*read_directory(plan), *read_reserves(plan)]):
        first = people.get(person.email, person)
        people[person.email or index] = replace(
            first, names=first.names | person.names, disciplines=first.disciplines | person.disciplines
        )
    return list(people.values())


def find_role_contacts(role: str, territory: Territory) -> list[Contact]:
    """Registered with the tasks: who fills a role in the plans of a place, by their directories."""
    people = (person for plan in Plan.objects.filter(territory=territory) for person in _list_people(plan))
    return [person.contact for person in people if person.contact and person.email and fold(role) in person.names]


def read_directory(plan: Plan) -> Iterator[ListedPerson]:
    people = Person.objects.filter(section__plan=plan).exclude(section__contribution__state__in=GONE)
    for person in people.select_related("contact"):
        yield ListedPerson(
            person.contact,
            person.function,
            names=frozenset({fold(person.function), fold(person.organisation)} - {""}),
            disciplines=frozenset({person.discipline} - {""}),
            service_phone=person.public_phone,
            is_on_call_list=person.rank is not None,
        )


def read_reserves(plan: Plan) -> Iterator[ListedPerson]:
    """Volunteers are called by the beginning of their name: “Réserve citoyenne”, “Réserve citoyenne de Trooz”."""
    reserves = Reserve.objects.filter(section__plan=plan).exclude(section__contribution__state__in=GONE)
    for reserve in reserves.select_related("contact"):
        words = fold(reserve.name).split(" ")
        names = frozenset(" ".join(words[:size]) for size in range(1, len(words) + 1))
        yield ListedPerson(reserve.contact, reserve.name, names)


def find_public_path(plan: Plan) -> str:
    """What somebody without an account may read of it."""
    return reverse("plans:plan", args=[plan.slug]) if plan.is_open else "/"


@transaction.atomic
def alert_people(*, activation: Activation, given: Given, by: User) -> None:
    """Email each person once, and record everybody who must be reached, with or without an address."""
    plan, known = activation.scenario.plan, describe_activation(activation)
    pages = {
        "private_path": reverse("plans:board", args=[activation.pk]),
        "pack_path": reverse("plans:papers", args=[plan.slug]),
    }
    members = {by.email.casefold(): Recipient(activation=activation, user=by, reached_at=clock.now(), reached_by=by)}
    for user in list_crisis_staff(plan):
        if user != by:
            email = write_alert(activation, known, [task for _measure, task in given], pages, user=user)
            members[user.email.casefold()] = Recipient(activation=activation, user=user, email=email)
    listed = []
    for person in _list_people(plan):
        own = [task for measure, task in given if person.does(measure)]
        if not (person.email or own or person.is_on_call_list):
            continue
        recipient = members.pop(person.email, None) or Recipient(activation=activation)
        recipient.contact, recipient.function = person.contact, person.function
        recipient.service_phone, recipient.roles = person.service_phone, sorted({task.role for task in own})
        if recipient.user is None and person.contact and person.email:
            recipient.email = entrust_tasks(activation, known, person.contact, own)
        listed.append(recipient)
    Recipient.objects.bulk_create([*listed, *members.values()])


def entrust_tasks(activation: Activation, known: dict[str, Any], contact: Contact, own: list[Task]) -> Letter:
    tasks.entrust(tasks=own, contact=contact)
    path = tasks_queries.make_answer_link(contact) if own else find_public_path(activation.scenario.plan)
    once: dict[str, Any] = {"private_path": path, "is_link": True}
    return write_alert(activation, known, own, once, contact=contact)


def describe_activation(activation: Activation) -> dict[str, Any]:
    situation, plan = activation.situation, activation.scenario.plan
    with translation.override(settings.LANGUAGE_CODE):
        start = timezone.localtime(activation.started_at)
        day = f"{formats.date_format(start, 'DATE_FORMAT')}, {formats.date_format(start, 'H:i')}"
    return {
        "plan": plan.name,
        "situation": situation.name,
        "place": plan.territory.name,
        "start": day,
        "is_trial": situation.nature not in PUBLIC_NATURES,
    }


def write_alert(
    activation: Activation, context: dict[str, Any], own: Iterable[Task], once: dict[str, Any], **to: Any
) -> Letter:
    """The words of the tasks leave the table with the letter: they may be of the crisis staff only."""
    named = [messages.task_words(task) for task in own]
    (whom,) = (f"{kind}:{row.pk}" for kind, row in to.items())
    return messages.send(
        template=Template.PLAN_ACTIVATED,
        dedupe=f"activated:{activation.pk}:{whom}",
        context=context,
        once={"tasks": named[:NAMED], "more": len(named[NAMED:]), **once},
        language=settings.LANGUAGE_CODE,
        **to,
    )
