"""Recognise in an imported file the people who were erased, without storing who they were."""

from functools import cached_property

from django.utils.crypto import salted_hmac

from boucle.foundation.core import phones, text
from boucle.foundation.core.identity import Identity
from boucle.foundation.personal_data.enums import ImportedList
from boucle.foundation.personal_data.models import Suppression

# These stand in for a detail, since a name suffices when either the record or the row has nothing else.
ANY_DETAIL, NO_DETAIL = "any", "none"


def compute_digest(key: str) -> str:
    return salted_hmac("boucle.unsubscription", key.lower(), algorithm="sha256").hexdigest()


class SuppressionList:
    """The people to keep out of one list. A name must come with the same number, email or address."""

    def __init__(self, imported_list: ImportedList) -> None:
        self.imported_list = imported_list

    @cached_property
    def digests(self) -> set[str]:
        return set(Suppression.objects.values_list("digest", flat=True))

    def has(self, name: str, phone: str = "", email: str = "", address: str = "") -> bool:
        if not self.digests:
            return False
        details = _list_details(phone, email, address) or [ANY_DETAIL]
        return not self.digests.isdisjoint(self._hash(name, [*details, NO_DETAIL]))

    def list_digests(self, name: str, phone: str = "", email: str = "", address: str = "") -> list[str]:
        """Return what to store about an erased person."""
        details = _list_details(phone, email, address) or [NO_DETAIL]
        return self._hash(name, [*details, ANY_DETAIL])

    def _hash(self, name: str, details: list[str]) -> list[str]:
        words = " ".join(sorted(Identity(name, "", "", "").words))
        usable = (each for each in details if words or each not in (ANY_DETAIL, NO_DETAIL))
        return [compute_digest(f"{self.imported_list}:{words}:{each}") for each in usable]


def _list_details(phone: str, email: str, address: str) -> list[str]:
    numbers = phones.list_index_keys(phones.split(phone))
    return list(filter(None, [*numbers, email.strip(), " ".join(text.tokenize(address))]))
