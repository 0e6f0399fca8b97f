"""Identify the author of a need or an offer across contributions, by email and phone."""

import re

from django.db.models import Q

from boucle.during.mutual_aid.models import Match, Need, Offer
from boucle.foundation.core import phones
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contact, Contribution


def find_author_contact(contribution: Contribution) -> Contact | None:
    return next(iter(lifecycle_queries.list_author_contacts(contribution)), None)


def list_identifiers(contribution: Contribution) -> set[str]:
    """Return the author's normalised email address and phone numbers."""
    contact = find_author_contact(contribution)
    return _normalize_identifiers(contact.email, contact.phone, contribution.territory.country) if contact else set()


def list_legacy_identifiers(contribution: Contribution) -> set[str]:
    """Return the wrong spellings that earlier releases would have given to the author's phone number.

    Those releases stored hashes of such spellings for suspended volunteers, who must still be recognised.
    """
    contact = find_author_contact(contribution)
    country = contribution.territory.country
    if contact is None:
        return set()
    code = "+32" if country == "BE" else "+33"
    written = re.sub(r"^00", "+", re.sub(r"[^\d+]", "", contact.phone.replace("(0)", "")))
    found = {written if written.startswith("+") else code + written.removeprefix("0")} if len(written) > 5 else set()
    for number in phones.list_numbers(contact.phone, country):
        # The errors were: an overseas number under +33, a zero after the calling code, and a missing plus sign.
        spellings = (f"+33{number[-9:]}", f"{number[:3]}0{number[3:]}")
        found |= {each for each in spellings if phones.to_e164(each) == number} | {code + number[1:]}
    return found


def list_ids_by_same_author(contribution: Contribution) -> set[int]:
    """Return the ids of this author's contributions of the same kind, this one included.

    The author is recognised by email address or phone number.
    """
    identifiers = list_identifiers(contribution)
    contacts = Contact.objects.authors().filter(contribution__kind=contribution.kind)
    rows = contacts.values_list("contribution", "email", "phone", "contribution__territory__country")
    return {contribution.pk} | {pk for pk, *details in rows if identifiers & _normalize_identifiers(*details)}


def list_blocked_offer_ids(need: Need) -> set[int]:
    """Return the ids of the offers whose volunteers must never be matched with this requester.

    A block applies to every need and every offer of the two people.
    """
    matches = Match.objects.filter(keeps_apart=True)
    if not matches.exists():
        return set()
    offers = Offer.objects.filter(matches__in=matches.filter(need__in=list_ids_by_same_author(need.contribution)))
    return {pk for offer in offers for pk in list_ids_by_same_author(offer.contribution)}


def is_involved_in_report(need: Need) -> bool:
    """Return whether the requester has a match with a pending report, or has had a report upheld against them."""
    matches = Match.objects.filter(Q(is_reported=True) | Q(keeps_apart=True, reported_by_helper=True))
    return matches.exists() and matches.filter(need__in=list_ids_by_same_author(need.contribution)).exists()


def _normalize_identifiers(email: str, phone: str, country: str) -> set[str]:
    return {re.sub(r"\+[^@]*", "", email.lower()), *phones.list_numbers(phone, country)} - {""}
