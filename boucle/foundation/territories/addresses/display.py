"""Say in plain text what was understood of an address. Pages use `territories/understood.html`."""

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from boucle.foundation.core import text
from boucle.foundation.territories.addresses import tokens
from boucle.foundation.territories.addresses.values import Address, Precision


def describe(address: Address) -> str:
    """Return its words, followed by their meaning if that adds anything."""
    if address.is_in_base and not set(text.tokenize(address.short_label)) <= set(text.tokenize(address.words)):
        return f"{address.words} → {address.short_label}"
    return address.words


def describe_doubt(address: Address) -> str:
    if address.is_doubtful:
        return _("Address not placed")
    is_unlisted = address.precision == Precision.STREET and address.number
    return capfirst(_("number not in the address base")) if is_unlisted else ""


def describe_within_house(address: Address) -> str:
    """Return the unit, or all the words if they say more than the house does: a host's name, directions."""
    known = tokens.tokenize_street(f"{address.label} {address.number}{address.suffix} {address.unit} r n")
    return address.unit if set(tokens.tokenize_street(address.words)) <= set(known) else f"« {address.words} »"
