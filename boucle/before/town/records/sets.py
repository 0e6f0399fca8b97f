"""The entries that a page edits: all of a town's records of one type, or those that a plan's section lists."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse

from boucle.before.town.records import queries
from boucle.before.town.records.types import EntryType
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory, Within


class EntrySet(ABC):
    town: Territory
    type: EntryType

    @abstractmethod
    def select(self) -> QuerySet[Any]: ...

    @abstractmethod
    def check_write(self, user: User) -> None: ...

    @abstractmethod
    def can_read_contacts(self, user: User) -> bool: ...

    @abstractmethod
    def build_url(self, page: str = "", *args: int) -> str:
        """Return the address of the list, or of its page "add", "edit" or "remove"."""

    @property
    def place_ids(self) -> list[int]:
        """The territories that use these entries."""
        return [self.town.pk]

    @property
    def owner_fields(self) -> dict[str, Any]:
        """The values that attach a new entry to its owner."""
        return {"town": self.town}

    def select_unlisted(self) -> QuerySet[Any]:
        """Select the town's records that could join the set."""
        return self.type.objects.none()

    def select_communes(self) -> QuerySet[Territory]:
        inside = Within.objects.filter(outside__in=self.place_ids).values("inside")
        return Territory.objects.filter(pk__in=inside, level=Level.COMMUNE).order_by("name", "code")


@dataclass
class TownEntries(EntrySet):
    town: Territory
    type: EntryType

    def select(self) -> QuerySet[Any]:
        return queries.select_records(self.type.model, self.town)

    def check_write(self, user: User) -> None:
        accounts_rules.check_coordinate(user, self.town.pk)

    def can_read_contacts(self, user: User) -> bool:
        return accounts_rules.can_coordinate(user, self.town.pk)

    def build_url(self, page: str = "", *args: int) -> str:
        return reverse(f"town:{page or 'list'}", args=[self.town.slug, self.type.content.value, *args])
