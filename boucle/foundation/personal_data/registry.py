"""The inventory. Each package fills it from its `data_inventory` module.

Lists of columns are strings separated by spaces, and paths are ORM lookups.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any

from django.db.models import Q, QuerySet
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core import stored_labels
from boucle.foundation.personal_data.enums import Basis, ImportedList

Rows = QuerySet[Any]
HOUR_SECONDS = 60 * 60
DAY_SECONDS = 24 * 60 * 60
EVERY_SITUATION, OWN_TERRITORY = "*", "."  # for `Role.situation`: the closed crises of the site, or of the row's place
EXPLICIT_CONSENT = _(
    "Explicit consent (GDPR, art. 9.2.a), or the vital interests of somebody who cannot give it (9.2.c)"
)
PUBLIC_INTEREST = _(
    "Substantial public interest (GDPR, art. 9.2.g), or the vital interests of somebody who cannot consent (9.2.c)"
)
EMERGENCY = _("An emergency is open")
AWAITS_HELP = _("This person still awaits help. The erasure will end their request: deal with it first.")


@dataclass(frozen=True)
class Hold:
    """Delays the erasure of the rows that match. On a record, it delays that of all the person's rows."""

    match: Callable[[], Q]
    reason: Any = EMERGENCY


@dataclass(frozen=True)
class Table:
    """The columns of a model that hold personal data."""

    model: str
    personal: str = ""  # about the row's own person, and emptied with them
    text: str = ""  # free text, which may mention anybody
    territory: str = ""  # set to search `text` for mentions
    situation: str = ""  # set for a crisis's archives, where a person is masked when their record expires
    copies: Q | None = None  # rows that only repeat other tables, and are masked without being listed
    holds: Sequence[Hold] = ()
    of_others: str = ""  # columns about whoever gave the news, which the row's own person is never sent
    codes: Mapping[str, Any] = field(default_factory=dict)  # column that holds a list of codes → their `TextChoices`

    @property
    def key(self) -> str:
        return self.model

    @property
    def own_columns(self) -> set[str]:
        return set(f"{self.personal} {self.text}".split()) - set(self.of_others.split())

    @property
    def crisis(self) -> str:
        """The path of the crisis in which the row was written, if any."""
        is_in_room = self.territory.endswith("situation__territory")
        return self.territory.removesuffix("__territory") if is_in_room else self.situation


@dataclass(frozen=True)
class Role:
    """One capacity in which a person is on file, such as caller or subscriber."""

    key: str
    label: Any
    model: str
    # A path, or a function of territory ids. Rows that the function misses go to the coordinators of the whole site.
    territory: str | Callable[[Rows], Q]
    where: Q = field(default_factory=Q)
    contact: str = ""  # path of a `Contact`, which identifies the person and is deleted with them
    name: str = ""
    phone: str = ""
    email: str = ""
    address: str = ""
    related: Mapping[str, str] = field(default_factory=dict)  # model → its path to this one; exported and blanked too
    erase: Callable[[Rows], object] | None = None  # by default the declared columns are blanked
    is_shared: bool = False  # True if only the contact is the person's: the row stays, and may mention them
    holds: Sequence[Hold] = ()
    kept: Hold | None = None  # rows that can be exported but not erased
    warning: Hold | None = None  # rows whose erasure does not wait, but about which the confirmation page warns
    expired: Callable[[], Q] | None = None
    has_own_purge: bool = False  # if True, expiry only masks the person in the archives
    situation: str = ""  # path of the crisis whose archives may mention the person
    outcome: str = ""  # the column that says how the record ended, which the replay of its erasure gives back
    imported_list: ImportedList | None = None  # an erased person is kept out of this list's imports

    @property
    def crisis(self) -> str:
        """The path of the one crisis that handled the record, if any."""
        return "" if self.situation in (EVERY_SITUATION, OWN_TERRITORY) else self.situation

    def list_paths(self, detail: str) -> list[str]:
        shared = [f"{self.contact}__{'street' if detail == 'address' else detail}"] if self.contact else []
        return [*shared, *getattr(self, detail).split()]


@dataclass(frozen=True)
class Purge:
    name: str
    run: Callable[[], object]
    seconds: int = DAY_SECONDS


@dataclass(frozen=True)
class Activity:
    """A processing activity in the sense of GDPR article 30. Its texts are lazy translations."""

    name: Any
    purpose: Any
    people: Any
    data: Any
    recipients: Any
    basis: Basis
    retention: Any  # with a placeholder for each of `periods`
    periods: Mapping[str, timedelta] = field(default_factory=dict)  # the constants that the purges use
    has_health_data: bool = False
    form: str = ""  # the name of its short notice, for the residents' form that feeds it

    @property
    def health_condition(self) -> Any:
        """The exception of GDPR article 9.2 under which health data is processed."""
        return EXPLICIT_CONSENT if self.basis == Basis.CONSENT else PUBLIC_INTEREST

    @property
    def retention_text(self) -> str:
        return str(self.retention) % {name: period.days for name, period in self.periods.items()}


ACTIVITIES: list[Activity] = []
TABLES: dict[str, Table] = {}
ROLES: dict[str, Role] = {}
PURGES: dict[str, Purge] = {}
ACTIVITY_OF: dict[str, Activity] = {}  # by key of a table or role
IMPERSONAL: dict[str, str] = {}  # model → columns


def declare(activity: Activity, *parts: Table | Role | Purge) -> None:
    """Add tables, roles and purges to an activity, which may be that of a lower package."""
    if not any(each is activity for each in ACTIVITIES):
        ACTIVITIES.append(activity)
    for part in parts:
        if isinstance(part, Purge):
            PURGES[part.name] = part
            continue
        if part.key in ACTIVITY_OF:
            raise ValueError(f"{part.key} is declared twice.")
        ACTIVITY_OF[part.key] = activity
        if isinstance(part, Table):
            TABLES[part.key] = part
        else:
            ROLES[part.key] = part


def declare_impersonal(app_label: str, **columns: str) -> None:
    IMPERSONAL.update({f"{app_label}.{model}": names for model, names in columns.items()})


def select_all(model: str) -> Rows:
    rows: Rows = stored_labels.get_model(model)._base_manager.order_by()
    return rows
