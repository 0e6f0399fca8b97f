"""The people to alert when a plan is activated, and the roles that they fill."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from django.db.models import Count, Q
from django.utils import timezone

from boucle.before.plans.activation.queries import INACTIVE_STATES
from boucle.before.plans.entries import on_call
from boucle.before.plans.models import Measure, Person, Plan, Reserve
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core.text import fold
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.models import Territory


@dataclass(frozen=True)
class ListedPerson:
    """A person or reserve group from the plan's entries, with the role names that match it."""

    contact: Contact | None
    function: str
    names: frozenset[str]  # folded: function, organisation
    disciplines: frozenset[str] = frozenset()
    service_phone: str = ""
    is_on_call_list: bool = False
    entry_ids: frozenset[int] = frozenset()
    stands_in_for_id: int | None = None
    on_call: str = ""

    @property
    def email(self) -> str:
        return self.contact.email.casefold() if self.contact else ""

    @property
    def identity(self) -> str:
        """Return the email address or else the name and phone number, which recognise a person with several roles."""
        contact = self.contact
        return self.email or (f"{contact.name} {contact.phone}" if contact and contact.name and contact.phone else "")

    def is_on_call(self, at: datetime) -> bool:
        return on_call.is_on_call(self.on_call, timezone.localtime(at))

    def is_responsible_for(self, measure: Measure) -> bool:
        return fold(measure.role) in self.names or measure.discipline in self.disciplines


def count_emails(plan: Plan, by: User) -> int:
    """Return how many emails an activation by this user would queue."""
    addresses = {user.email.casefold() for user in list_crisis_staff(plan, plan.territory)} | {
        each.email for each in list_people(plan)
    }
    return len(addresses - {"", by.email.casefold()})


def find_own_plan(territory: Territory) -> Plan | None:
    """Return the territory's plan that has the largest directory.

    A crisis that starts without a scenario alerts the contacts of this plan.
    """
    plans = Plan.objects.filter(territory=territory).annotate(size=Count("sections__persons"))
    return plans.order_by("-size", "pk").first()


def list_crisis_staff(plan: Plan | None, territory: Territory) -> list[User]:
    """Return the users on a plan's crisis staff: its section owners and the members who see all themes.

    Members are those of the plan's territories, or of `territory` if there is no plan. Members of enclosing territories
    are excluded.
    """
    places = plan.place_ids if plan else [territory.pk]
    scopes = Scope.objects.filter(accounts_queries.match_right(Right.SEE), territory__in=places, theme__isnull=True)
    here = Q(pk__in=scopes.order_by().values("user"))
    if plan:
        owned_sections = plan.sections.exclude(contribution__state__in=INACTIVE_STATES).exclude(keeper=None)
        here |= Q(pk__in=owned_sections.order_by().values("keeper"))
    return list(User.objects.filter(here, is_active=True).order_by("pk"))


def list_people(plan: Plan) -> list[ListedPerson]:
    """Return the plan's directory and reserve contacts in alert order, merging the entries of one person."""
    people: dict[str | int, ListedPerson] = {}
    for index, person in enumerate([*_iter_directory_people(plan), *_iter_reserve_people(plan)]):
        first = people.get(person.identity, person)
        people[person.identity or index] = replace(
            first,
            names=first.names | person.names,
            disciplines=first.disciplines | person.disciplines,
            entry_ids=first.entry_ids | person.entry_ids,
            stands_in_for_id=first.stands_in_for_id or person.stands_in_for_id,
        )
    return list(people.values())


def find_role_contacts(role: str, territory: Territory) -> list[Contact]:
    people = (person for plan in Plan.objects.filter(territory=territory) for person in list_people(plan))
    return [person.contact for person in people if person.contact and fold(role) in person.names]


def _iter_directory_people(plan: Plan) -> Iterator[ListedPerson]:
    people = Person.objects.filter(section__plan=plan).exclude(section__contribution__state__in=INACTIVE_STATES)
    for person in people.select_related("contact"):
        yield ListedPerson(
            person.contact,
            person.function,
            names=frozenset({fold(person.function), fold(person.organisation)} - {""}),
            disciplines=frozenset({person.discipline} - {""}),
            service_phone=person.public_phone,
            is_on_call_list=person.rank is not None,
            entry_ids=frozenset({person.pk}),
            stands_in_for_id=person.stands_in_for_id,
            on_call=person.on_call,
        )


def _iter_reserve_people(plan: Plan) -> Iterator[ListedPerson]:
    """Yield the plan's reserve groups. A group named "Réserve communale" also fills the role "Réserve"."""
    reserves = Reserve.objects.filter(section__plan=plan).exclude(section__contribution__state__in=INACTIVE_STATES)
    for reserve in reserves.select_related("contact"):
        words = fold(reserve.name).split(" ")
        names = frozenset(" ".join(words[:size]) for size in range(1, len(words) + 1))
        yield ListedPerson(reserve.contact, reserve.name, names)
