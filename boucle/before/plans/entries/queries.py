"""Query and format the entries of a section or plan: public ones for everyone, all for crisis staff."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from itertools import groupby
from typing import Any

from django.db.models import Count, F, Max, Min, Q, QuerySet
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.entries import types
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import EntryChange, Message, Plan, Section
from boucle.before.plans.queries import REMOVED_STATES
from boucle.before.town.enums import Content, Ownership
from boucle.before.town.models import Entry, Equipment, Role
from boucle.before.town.records import offers
from boucle.before.town.records.queries import format_value, is_repeated
from boucle.before.town.records.types import EntryType
from boucle.foundation.core import clock, sms
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory

BODIES = {Content.DIRECTORY: "directory", Content.MEANS: "means", Content.CARDS: "cards", Content.MESSAGES: "messages"}
VERIFICATION_WINDOW = timedelta(days=31)  # calling a whole directory takes days, not months
EXTRA_LABELS = {
    "is_open": _("shown to the public"),
    "contact": _("contact"),
    "lat": _("latitude"),
    "lon": _("longitude"),
}


@dataclass(frozen=True)
class Cell:
    label: Any
    value: str
    is_number: bool
    is_repeated: bool


@dataclass(frozen=True)
class EntryRow:
    entry: Entry
    cells: list[Cell]
    contact: Contact | None  # crisis staff only

    @property
    def size(self) -> sms.MessageSize | None:
        return sms.measure_message(self.entry.text) if isinstance(self.entry, Message) else None


@dataclass(frozen=True)
class EntryGroup:
    """A group of rows; `totals` holds (type label, quantity) pairs."""

    label: Any
    rows: list[EntryRow]
    totals: list[tuple[Any, str]]


@dataclass(frozen=True)
class CallChainLink:
    """One person in the call order. A person with several roles appears once, at the rank of their first role."""

    number: int
    row: EntryRow
    deputies: list[EntryRow] = field(default_factory=list)
    other_roles: list[EntryRow] = field(default_factory=list)

    @property
    def rows(self) -> list[EntryRow]:
        return [self.row, *self.other_roles, *self.deputies]


@dataclass(frozen=True)
class EntryList:
    type: EntryType
    rows: list[EntryRow]
    is_staff: bool
    totals: list[tuple[Any, int, int]] = field(default_factory=list)  # (label, sum, rows without a figure)
    groups: list[EntryGroup] = field(default_factory=list)
    chain: list[CallChainLink] = field(default_factory=list)
    others: list[EntryRow] = field(default_factory=list)

    @property
    def template(self) -> str:
        return f"plans/entries/{BODIES.get(self.type.content, 'table')}.html"

    @property
    def headers(self) -> list[tuple[Any, bool]]:
        return [(self.type.labels[name], _is_number_field(self.type, name)) for name in self.type.columns]


def list_entries(section: Section, *, is_staff: bool, is_partner: bool = False) -> EntryList | None:
    type_ = types.BY_CONTENT.get(section.content)
    if type_ is None:
        return None
    entries = select_readable(type_, [section.pk], is_staff=is_staff, is_partner=is_partner)
    return build_entry_list(type_, entries, is_staff=is_staff)


def build_entry_list(type_: EntryType, entries: Iterable[Entry], *, is_staff: bool) -> EntryList:
    rows = [_build_row(type_, entry, is_staff) for entry in entries]
    return EntryList(
        type_,
        rows,
        is_staff,
        totals=list(_sum_columns(rows, type_)),
        groups=list(_group_rows(rows, type_)) if type_.groups else [],
        **_build_call_chain(rows),
    )


def select_readable(type_: EntryType, section_ids: list[int], *, is_staff: bool, is_partner: bool) -> QuerySet[Any]:
    """Select the entries that a reader may see, with the joins that display them. Only crisis staff get contacts."""
    entries: QuerySet[Any] = type_.objects.filter(section__in=section_ids).annotate(listed_in=F("section"))
    related = [name for name in ("territory", "stands_in_for") if name in type_.labels]
    related += ["town"] if type_.model is Equipment else []
    related += ["contact"] if is_staff and type_.has_contact else []
    if not is_staff:
        entries = entries.filter(match_shared(type_.model) if is_partner else Q(is_open=True))
    return entries.select_related(*related) if related else entries


def match_shared(model: type[Entry]) -> Q:
    """Match what a plan shows its partners: the rows that may be public, what is offered, and ready-made messages."""
    return Q() if model is Message else Q(is_open=True) | offers.match_offered(model)


def _build_row(type_: EntryType, entry: Entry, is_staff: bool) -> EntryRow:
    contact = getattr(entry, "contact", None) if is_staff and type_.has_contact else None
    cells = [
        Cell(type_.labels[name], format_value(entry, name), _is_number_field(type_, name), is_repeated(entry, name))
        for name in type_.columns
    ]
    return EntryRow(entry, cells, contact)


def _is_number_field(type_: EntryType, name: str) -> bool:
    return type_.model._meta.get_field(name).get_internal_type() in {"PositiveIntegerField", "FloatField"}


def _sum_columns(rows: Sequence[EntryRow], type_: EntryType) -> Iterator[tuple[Any, int, int]]:
    for name in type_.totals:
        figures = [getattr(row.entry, name) for row in rows]
        if total := sum(filter(None, figures)):
            yield type_.labels[name], total, figures.count(None)


def _group_rows(rows: Sequence[EntryRow], type_: EntryType) -> Iterator[EntryGroup]:
    for value, label in type_.model._meta.get_field(type_.groups).flatchoices:  # type: ignore[union-attr]  # a plain field
        members = [row for row in rows if getattr(row.entry, type_.groups) == value]
        if members:
            yield EntryGroup(
                _("own resources") if _is_groups_own(members[0].entry) else label, members, _sum_by_type(members)
            )


def _is_groups_own(entry: Entry) -> bool:
    """A group's own resources are not "municipal"."""
    return isinstance(entry, Equipment) and entry.ownership == Ownership.OWN and entry.town.level != Level.COMMUNE


def _sum_by_type(rows: Iterable[EntryRow]) -> list[tuple[Any, str]]:
    """Sum quantities per type, since adding buses to pumps would be meaningless."""
    ordered = sorted(rows, key=lambda row: format_value(row.entry, "variety"))
    return [
        (kind, _format_total([_count_items(row.entry) for row in members]))
        for kind, members in groupby(ordered, lambda row: format_value(row.entry, "variety"))
    ]


def _count_items(entry: Entry) -> int | None:
    """Return an entry's quantity, or None if it is unknown.

    The quantity field cannot hold zero, so an import writes "· 0 in stock" in the entry's name.
    """
    return getattr(entry, "quantity", None) or (0 if " · 0 " in getattr(entry, "name", "") else None)


def _format_total(counts: Sequence[int | None]) -> str:
    total = sum(filter(None, counts))
    if None not in counts:
        return str(total)
    return f"{total} + {_('unknown quantity')}" if total else f"({_('unknown quantity')})"


def _build_call_chain(rows: Sequence[EntryRow]) -> dict[str, Any]:
    """Return `chain` (the ranked people with their deputies) and `others` (the rest of the directory)."""
    people = [row for row in rows if isinstance(row.entry, Role)]
    deputies_by_id: dict[int, list[EntryRow]] = {}
    for row in people:
        deputies_by_id.setdefault(getattr(row.entry, "stands_in_for_id", None) or 0, []).append(row)
    chain: list[CallChainLink] = []
    by_holder: dict[object, CallChainLink] = {}
    merged = 0
    for row in people:
        if rank := _get_rank(row):
            link = CallChainLink(rank - merged, row, list(_list_deputies(row, deputies_by_id, {row.entry.pk})))
            first = link if link.deputies else by_holder.get(_get_person_key(row), link)
            if first is link:
                chain.append(link)
                by_holder.setdefault(_get_person_key(row), link)
            else:
                first.other_roles.append(row)
                merged += 1
    seen = {row.entry.pk for link in chain for row in link.rows}
    return {"chain": chain, "others": [row for row in people if row.entry.pk not in seen]}


def _get_person_key(row: EntryRow) -> object:
    """Return a key for merging the rows of one person. Rows with a service phone or on-call periods are not merged."""
    entry = row.entry
    contact = row.contact
    if not (isinstance(entry, Role) and contact and contact.name) or entry.public_phone or entry.on_call:
        return entry.pk
    return contact.name, contact.phone, contact.email


def _has_same_holder(deputy: Any, principal: Any) -> bool:
    """A deputy who has succeeded their principal is no stand-in."""
    return deputy.contact_id is not None and deputy.contact_id == principal.contact_id


def _list_deputies(row: EntryRow, deputies_by_id: dict[int, list[EntryRow]], seen: set[int]) -> Iterator[EntryRow]:
    for deputy in deputies_by_id.get(row.entry.pk, []):
        if deputy.entry.pk not in seen:
            seen.add(deputy.entry.pk)
            if not _has_same_holder(deputy.entry, row.entry):
                yield deputy
            yield from _list_deputies(deputy, deputies_by_id, seen)


def _get_rank(row: EntryRow) -> int | None:
    return row.entry.rank if isinstance(row.entry, Role) else None


def find_plan(slug: str) -> Plan | None:
    return Plan.objects.select_related("territory").filter(slug=slug).first()


def select_active_sections(plan: Plan) -> QuerySet[Section]:
    return plan.sections.exclude(contribution__state__in=REMOVED_STATES)


def select_public_sections() -> QuerySet[Section]:
    return Section.objects.filter(contribution__state=State.PUBLISHED, plan__opened_at__isnull=False)


def list_with_sections[E: Entry](entries: QuerySet[E], sections: QuerySet[Section]) -> list[tuple[Section, E]]:
    """Pair each entry with the first of `sections` that lists it, leaving out the others. The order is the plan's."""
    related = sections.select_related("contribution", "plan__territory").order_by("plan", "position", "pk")
    rows: list[Any] = list(entries.filter(section__in=sections).annotate(listed_in=F("section")))
    by_id = related.filter(pk__in={row.listed_in for row in rows}).in_bulk()
    order = {pk: index for index, pk in enumerate(by_id)}
    first: dict[int, tuple[Section, E]] = {}
    for row in sorted(rows, key=lambda row: order[row.listed_in]):
        first.setdefault(row.pk, (by_id[row.listed_in], row))
    return list(first.values())


def list_public_entries[E: Entry](model: type[E], plan: Plan) -> list[tuple[Section, E]]:
    return list_with_sections(model._default_manager.filter(is_open=True), select_public_sections().filter(plan=plan))


def list_all_entries[E: Entry](model: type[E], plan: Plan) -> list[tuple[Section, E]]:
    """For crisis staff only."""
    return list_with_sections(model._default_manager.select_related("contact"), plan.sections.all())


@dataclass(frozen=True)
class Lender:
    town: Territory
    means: list[Equipment]


def list_lenders(town: Territory, *, is_staff: bool) -> list[Lender]:
    """Return what the town's groups and partners offer, by owner, the town itself last.

    Contacts are left out. The public sees only the public entries of public plans.
    """
    is_group = Q(level__in=(Level.EPCI, Level.BASIN)) | (Q(is_open=True) & ~Q(level=Level.COMMUNE))
    pooled = Q(ownership=Ownership.POOLED, is_retired=False)
    is_public = Q(pk__in=Equipment.objects.filter(is_open=True, section__in=select_public_sections()).values("pk"))
    is_sharing = Q(town__in=town.shared_plans.values("territory")) & ~Q(town__group_access=GroupAccess.NONE)
    is_partner = Q(town__in=town.plans.values("shared_with")) & is_public
    is_offered = pooled & (Q(town=town) | is_sharing | is_partner)
    for group in Territory.objects.filter(is_group, inward__inside=town):
        is_offered |= Q(pk__in=offers.select_offered_means(group).order_by().values("pk"))
    rows = Equipment.objects.filter(is_offered).select_related("town")
    if not is_staff:
        rows = rows.filter(is_public)
    by_town: dict[Territory, list[Equipment]] = {}
    for means in rows.order_by("town__name", "variety", "minutes", "name", "id"):
        by_town.setdefault(means.town, []).append(means)
    return sorted((Lender(*each) for each in by_town.items()), key=lambda each: each.town == town)


def find_verification_date(plan: Plan) -> date | None:
    """Return the date on which the plan's directory was last verified.

    Returns None unless every directory entry was verified within the last month.
    """
    days = Role.objects.filter(section__in=select_active_sections(plan)).aggregate(
        first=Min("checked_on"), last=Max("checked_on"), lines=Count("pk"), checked=Count("checked_on")
    )
    first: date | None = days["first"]
    last: date | None = days["last"]
    if first is None or days["checked"] < days["lines"] or first < clock.today() - VERIFICATION_WINDOW:
        return None
    return last


def find_unrecorded_verification(plan: Plan) -> date | None:
    """Return the date on which the directory was last verified, unless a milestone already records it."""
    day = find_verification_date(plan)
    if day is None or plan.milestones.filter(type=MilestoneType.CONTACTS, on__gte=day - VERIFICATION_WINDOW).exists():
        return None
    return day


@dataclass(frozen=True)
class ChangedValue:
    """One changed field of an entry. `has_values` is False for personal data, whose values are not stored."""

    label: Any
    before: str
    after: str
    has_values: bool


@dataclass(frozen=True)
class HistoryItem:
    change: EntryChange
    values: list[ChangedValue]


def select_changes(section: Section) -> QuerySet[EntryChange]:
    return EntryChange.objects.filter(section=section).select_related("by")


def list_history(changes: Iterable[EntryChange]) -> list[HistoryItem]:
    return [HistoryItem(change, list(_list_changed_values(change))) for change in changes]


def _list_changed_values(change: EntryChange) -> Iterator[ChangedValue]:
    if not change.changed:
        return
    labels = {**EXTRA_LABELS, **types.BY_CONTENT[change.content].labels}
    for name, values in change.changed.items():
        before, after = [*values, "", ""][:2]
        yield ChangedValue(labels.get(name, name), before, after, bool(values))
