"""The types of the town's records, which drive their pages, forms, imports and exports."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.before.town.enums import Content
from boucle.before.town.models import Entry, Equipment, Refuge, Reserve, Risk, Role, Site

FORMS_MODULE = "boucle.before.town.records.forms"
POINT_FIELDS = ("lat", "lon")


@dataclass(frozen=True)
class EntryType:
    content: Content
    model: type[Entry]
    form_class: str
    labels: Mapping[str, Any]  # editable field → lazy label, in form order
    columns: tuple[str, ...]  # shown in lists after the entry's name
    key: tuple[str, ...]  # fields that identify duplicates on import
    add_label: Any  # lazy translation
    empty: Any  # lazy translation, shown when the list is empty
    is_public_by_default: bool = True
    is_never_public: bool = False
    has_contact: bool = False
    totals: tuple[str, ...] = ()  # columns to sum
    groups: str = ""  # the field by which the list is grouped

    @property
    def objects(self) -> QuerySet[Any]:
        return self.model._default_manager.all()

    @property
    def form_fields(self) -> tuple[str, ...]:
        return (*self.labels, *(() if self.is_never_public else ("is_open",)))

    @property
    def fields(self) -> tuple[str, ...]:
        return tuple(self.labels) + (POINT_FIELDS if has_point(self.model) else ())


def has_point(model: type[Entry]) -> bool:
    return any(field.name == "lat" for field in model._meta.get_fields())


TYPES: tuple[EntryType, ...] = (
    EntryType(
        Content.RISKS,
        Risk,
        f"{FORMS_MODULE}.RiskForm",
        {
            "hazard": _("Hazard"),
            "label": _("Local description"),
            "code": _("Code of the national list"),
            "territory": _("Commune"),
            "consequence": _("Local effects"),
            "instructions": _("Instructions to residents"),
            "likelihood": _("Likelihood"),
            "gravity": _("Gravity"),
            "thresholds": _("Thresholds, and what each calls for"),
            "source": _("Origin"),
        },
        ("territory", "hazard", "consequence"),
        ("territory", "label"),
        _("Add a risk"),
        _(
            "List each commune’s risks and their effects: flooded streets, duration, frequency. In France, you can "
            "import the national list."
        ),
    ),
    EntryType(
        Content.STAKES,
        Site,
        f"{FORMS_MODULE}.StakeForm",
        {
            "variety": pgettext_lazy("entry", "Kind"),
            "name": pgettext_lazy("entry", "Name"),
            "address": _("Address"),
            "people": _("People"),
            "need": _("Priority needs"),
            "source": _("Origin"),
        },
        ("variety", "address", "people", "need"),
        ("name", "address"),
        _("Add an asset at risk"),
        _(
            "List priority assets at risk and their first needs: care homes, schools, people on a device at home, "
            "dairy farms, the pumping station."
        ),
        has_contact=True,
        totals=("people",),
    ),
    EntryType(
        Content.DIRECTORY,
        Role,
        f"{FORMS_MODULE}.PersonForm",
        {
            "function": _("Function"),
            "organisation": _("Organisation"),
            "discipline": _("Role or discipline"),
            "rank": _("Rank in the call order"),
            "stands_in_for": _("Stands in for"),
            "public_phone": _("Telephone of the service"),
            "on_call": _("On-call periods"),
        },
        ("organisation", "discipline", "public_phone"),
        ("function", "organisation", "contact_name"),
        _("Add a line"),
        _("List who to call, the call order and deputies. Check the numbers twice a year."),
        is_public_by_default=False,
        is_never_public=True,
        has_contact=True,
    ),
    EntryType(
        Content.MEANS,
        Equipment,
        f"{FORMS_MODULE}.MeansForm",
        {
            "name": pgettext_lazy("entry", "Name"),
            "variety": pgettext_lazy("entry", "Kind"),
            "quantity": _("How many"),
            "ownership": _("Owner"),
            "holder": _("Owner or supplier"),
            "place": pgettext_lazy("entry", "Storage location"),
            "minutes": _("Time to arrive (minutes)"),
            "source": _("Origin"),
        },
        ("variety", "quantity", "holder", "place", "minutes"),
        ("name", "holder", "place"),
        _("Add a resource"),
        _(
            "List available resources and how quickly they can be deployed: generators and barriers, equipment lent "
            "by agreement, pooled resources."
        ),
        is_public_by_default=False,
        has_contact=True,
        groups="ownership",
    ),
    EntryType(
        Content.REFUGES,
        Refuge,
        f"{FORMS_MODULE}.RefugeForm",
        {
            "name": pgettext_lazy("entry", "Name"),
            "address": _("Address"),
            "seats": _("Seats"),
            "beds": _("Beds"),
            "hours_without_power": _("Off-grid heating and lighting (hours)"),
            "access": _("Accessibility: steps, doors, parking"),
            "is_offered": _("Offered to the other communes"),
        },
        ("address", "seats", "beds", "hours_without_power", "access", "is_offered"),
        ("name", "address"),
        _("Add a shelter"),
        _("List the shelters to open when homes are no longer safe or heated: seats, beds, backup power, keyholder."),
        has_contact=True,
        totals=("seats", "beds"),
    ),
    EntryType(
        Content.RESERVE,
        Reserve,
        f"{FORMS_MODULE}.ReserveForm",
        {
            "name": _("Name of the group"),
            "people": _("People"),
            "skills": _("Skills"),
            "meeting_point": _("Meeting point"),
            "minutes": _("Time to arrive (minutes)"),
        },
        ("people", "skills", "meeting_point", "minutes"),
        ("name",),
        _("Add a group"),
        _(
            "List reinforcements: communal reserve, associations, volunteers. A meeting point and a task are worth "
            "more than a long list of names."
        ),
        is_public_by_default=False,
        has_contact=True,
        totals=("people",),
    ),
)
BY_CONTENT: Mapping[str, EntryType] = {entry_type.content.value: entry_type for entry_type in TYPES}
BY_MODEL: Mapping[type[Entry], EntryType] = {entry_type.model: entry_type for entry_type in TYPES}
