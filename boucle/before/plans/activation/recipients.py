"""The people to alert when a plan is activated, and the roles that they fill."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from django.db.models import Count, F, Q, QuerySet
from django.utils import timezone

from boucle.before.plans.entries.queries import select_active_sections
from boucle.before.plans.interview import model_text
from boucle.before.plans.interview.imported import is_role
from boucle.before.plans.models import Measure, Plan
from boucle.before.plans.queries import REMOVED_STATES
from boucle.before.town.models import Holder, Reserve, Role
from boucle.before.town.records import on_call
from boucle.before.town.records.queries import identify, select_records
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import identity, phones
from boucle.foundation.core.identity import Identity
from boucle.foundation.core.text import fold
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory

MAX_PHONE_LENGTH = 30


@dataclass(frozen=True)
class ListedPerson:
    """A person or a volunteer group listed in the plan.

    The person is responsible for each measure whose role is in `names`, or whose discipline is in `disciplines`.
    `entry_ids` identifies the person's directory entries. `is_on_call_list` is true if the person has a rank in the
    call order.
    """

    contact: Contact | None
    function: str
    names: frozenset[str]  # the function and the organisation, without accents or capitals
    disciplines: frozenset[str] = frozenset()
    service_phone: str = ""
    is_on_call_list: bool = False
    entry_ids: frozenset[int] = frozenset()
    stands_in_for_id: int | None = None
    on_call: str = ""
    account_id: int | None = None

    @property
    def email(self) -> str:
        return self.contact.email.casefold() if self.contact else ""

    def identify(self, country: str) -> Identity:
        return identify(self.contact, country)

    def is_on_call(self, at: datetime) -> bool:
        return on_call.is_on_call(self.on_call, timezone.localtime(at))

    def is_responsible_for(self, measure: Measure) -> bool:
        return fold(measure.role) in self.names or measure.discipline in self.disciplines


def find_own_plan(territory: Territory) -> Plan | None:
    """Return the territory's plan that has the largest directory.

    A crisis that starts without a scenario alerts this plan's staff, and all of the town's contacts.
    """
    plans = (
        Plan.objects.filter(territory=territory).select_related("territory").annotate(size=Count("sections__persons"))
    )
    return plans.order_by("-size", "pk").first()


def list_crisis_staff(plan: Plan | None, territory: Territory) -> list[User]:
    """Return the users on a plan's crisis staff: its section owners and the members who operate on all themes.

    Members are those of the plan's territories, or of `territory` if there is no plan. Members of enclosing territories
    are excluded.
    """
    places = plan.place_ids if plan else [territory.pk]
    scopes = Scope.objects.filter(accounts_queries.match_right(Right.OPERATE), territory__in=places, theme__isnull=True)
    here = Q(pk__in=scopes.exclude(territory__group_access=GroupAccess.NONE).order_by().values("user"))
    if plan:
        owned_sections = plan.sections.exclude(contribution__state__in=REMOVED_STATES).exclude(keeper=None)
        here |= Q(pk__in=owned_sections.order_by().values("keeper"))
    return list(User.objects.filter(here, is_active=True, is_observer=False).order_by("pk"))


def map_partners(plan: Plan, users: Sequence[User]) -> dict[User, Territory]:
    """Map those of the users who are called only because the plan is shared with their territory to that territory."""
    own = Scope.objects.filter(territory=plan.territory_id).values("user")
    owners = plan.sections.exclude(keeper=None).values("keeper")
    scopes = Scope.objects.filter(user__in=users, territory__shared_plans=plan).exclude(
        Q(user__in=own) | Q(user__in=owners)
    )
    return {each.user: each.territory for each in scopes.select_related("user", "territory")}


def list_mayors(plan: Plan) -> list[Role]:
    """Return the mayor of each commune with which the plan is shared."""
    towns = plan.shared_with.exclude(group_access=GroupAccess.NONE)
    roles = Role.objects.filter(town__in=towns, is_retired=False, stands_in_for=None).exclude(contact=None)
    return [
        role
        for role in roles.select_related("town", "contact__holder__account")
        if is_role(role.function, model_text.load_country(role.town)["roles"]["director"]["name"])
    ]


def select_bystanders(town_ids: Collection[int]) -> QuerySet[User]:
    """Select the members who hold no role in a town that has a call order. They are told, but not called in."""
    reachable = Role.objects.filter(town__in=town_ids, is_retired=False, rank__isnull=False, contact__phone__gt="")
    holders = Holder.objects.filter(Holder.IS_CURRENT, town__in=town_ids).exclude(account=None)
    return User.objects.filter(scopes__territory__in=reachable.values("town")).exclude(pk__in=holders.values("account"))


def list_people(plan: Plan) -> list[ListedPerson]:
    """Return the plan's directory and reserve contacts in alert order, merging the entries of one person."""
    is_listed = Q(section__in=select_active_sections(plan))
    return _list_people(Role.objects.filter(is_listed), Reserve.objects.filter(is_listed), plan.territory.country)


def list_town_people(town: Territory) -> list[ListedPerson]:
    """Return the same for all of a town's contacts, whether or not a plan lists them."""
    return _list_people(select_records(Role, town), select_records(Reserve, town), town.country)


def _list_people(directory: QuerySet[Role], reserves: QuerySet[Reserve], country: str) -> list[ListedPerson]:
    people: list[ListedPerson] = []
    identities: dict[int, Identity] = {}  # kept, since parsing phone numbers is slow
    by_key: defaultdict[str, set[int]] = defaultdict(set)
    for person in [*_iter_directory_people(directory), *_iter_reserve_people(reserves)]:
        own = person.identify(country)
        near = sorted({index for key in own.keys for index in by_key[key]})
        index = next((each for each in near if _is_same_person(own, identities[each])), len(people))
        people[index : index + 1] = [_merge_people(people[index], person, country) if index < len(people) else person]
        identities[index] = own if people[index] is person else people[index].identify(country)
        for key in own.keys:
            by_key[key].add(index)
    return people


def _is_same_person(one: Identity, other: Identity) -> bool:
    """Return whether two directory entries describe the same person.

    Entries with different email addresses are never merged, so that both addresses are alerted.
    """
    if one.has_other_email(other) or identity.score_match(one, other) <= identity.MAILBOX_ONLY:
        return False
    return bool(one.email and other.email) or (bool(one.words and other.words) and not one.has_other_mobile(other))


def _merge_people(first: ListedPerson, other: ListedPerson, country: str) -> ListedPerson:
    """Merge two entries of one person. Keep the contact that has an email, and add the other's phone numbers."""
    kept, spare = sorted((first, other), key=lambda each: (not each.email, not each.identify(country).phone))
    extra = sorted(spare.identify(country).numbers - kept.identify(country).numbers)
    numbers = filter(None, (first.service_phone, *(phones.format_for_display(each, country) for each in extra)))
    joined = ", ".join(numbers) or other.service_phone
    return replace(
        first,
        contact=kept.contact,
        account_id=first.account_id or other.account_id,
        service_phone=joined if len(joined) <= MAX_PHONE_LENGTH else first.service_phone,
        names=first.names | other.names,
        disciplines=first.disciplines | other.disciplines,
        is_on_call_list=first.is_on_call_list or other.is_on_call_list,
        entry_ids=first.entry_ids | other.entry_ids,
        stands_in_for_id=first.stands_in_for_id or other.stands_in_for_id,
    )


def find_role_contacts(role: str, territory: Territory) -> list[Contact]:
    people = list_town_people(territory)
    return [person.contact for person in people if person.contact and fold(role) in person.names]


def _iter_directory_people(people: QuerySet[Role]) -> Iterator[ListedPerson]:
    for person in people.select_related("contact").annotate(account_id=F("contact__holder__account")):
        yield ListedPerson(
            person.contact,
            person.function,
            names=frozenset(map(fold, (person.function, person.function.partition(" (")[0], person.organisation)))
            - {""},
            disciplines=frozenset({person.discipline} - {""}),
            service_phone=person.public_phone,
            is_on_call_list=person.rank is not None,
            entry_ids=frozenset({person.pk}),
            stands_in_for_id=person.stands_in_for_id,
            on_call=person.on_call,
            account_id=person.account_id,
        )


def _iter_reserve_people(reserves: QuerySet[Reserve]) -> Iterator[ListedPerson]:
    """Yield the reserve groups. A group named "Réserve communale" also fills the role "Réserve"."""
    for reserve in reserves.select_related("contact").annotate(account_id=F("contact__holder__account")):
        words = fold(reserve.name).split(" ")
        names = frozenset(" ".join(words[:size]) for size in range(1, len(words) + 1))
        yield ListedPerson(reserve.contact, reserve.name, names, account_id=reserve.account_id)
