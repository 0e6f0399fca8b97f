"""Enrol the people of a town's own list, accounting for each row."""

import re
from dataclasses import dataclass, field
from typing import Any, BinaryIO

from django.utils.translation import gettext as _

from boucle.during.exchange.register import parser
from boucle.during.watch.alerts.engine import phrases
from boucle.during.watch.enums import AlertChannel
from boucle.during.watch.subscribers.actions import subscriptions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import phones, text
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import geocoder
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

EMAIL = re.compile(r"[\w.+'-]{1,64}@(?:[a-z\d-]{1,60}\.){1,3}[a-z]{2,20}", re.IGNORECASE)


@dataclass
class ImportReport:
    added: int = 0
    known: int = 0
    warnings: list[str] = field(default_factory=list)


def import_subscribers(*, territory: Territory, user: User, file: BinaryIO, name: str) -> ImportReport:
    """Enrol the people in a file; nobody is removed. Raise NotAllowedError if the file cannot be read."""
    parsed = parser.parse_register(file, name, territory.country)
    report = ImportReport(warnings=list(parsed.warnings))
    problems = [(person, _("on a sheet of former entries")) for person in parsed.skipped]
    for person in parsed.people:
        destinations = _list_destinations(person, territory.country)
        place, lat, lon = _locate(person.address, territory)
        language = phrases.list_languages(territory.country)[0][0]
        shared: dict[str, Any] = {
            "territory": place,
            "name": person.name,
            "address": person.address,
            "lat": lat,
            "lon": lon,
            "language": language,
        }
        is_new = [
            subscriptions.enrol(subscriptions.Details(channel=channel, destination=destination, **shared), user=user)
            for destination, channel in destinations.items()
        ]
        report.added += any(is_new)
        report.known += bool(is_new) and not any(is_new)
        if not destinations:
            problems.append((person, _("no usable phone number or email address")))
        elif any(map(sms_queries.has_opted_out, destinations)):
            report.warnings.append(_("%(name)s (%(source)s) replied STOP, and gets no SMS.") % vars(person))
    template = _("%(name)s (%(source)s) was not enrolled: %(reason)s.")
    report.warnings[:0] = [template % {**vars(person), "reason": reason} for person, reason in problems]
    return report


def _list_destinations(person: parser.ListedPerson, country: str) -> dict[str, AlertChannel]:
    """List a person's mobile numbers (or their first landline if they have none) and their own email address."""
    numbers = [number for each in person.phones if (number := phones.to_e164(each, country))]
    found = dict.fromkeys(filter(phones.is_mobile, numbers), AlertChannel.SMS) or dict.fromkeys(
        numbers[:1], AlertChannel.CALL
    )
    for line in person.remarks.splitlines():  # "column: value"
        column = text.fold(line.partition(":")[0])
        if re.search("mail|courriel|^mel", column) and not parser.THIRD_PARTY.search(column):
            found |= dict.fromkeys(EMAIL.findall(line.partition(":")[2].lower()), AlertChannel.EMAIL)
    return found


def _locate(address: str, territory: Territory) -> tuple[Territory, float | None, float | None]:
    if address and geocoder.has_addresses(territory) and (found := geocoder.geocode(address, inside=territory).only):
        return Territory.objects.get(pk=found.territory_id), found.lat, found.lon
    if "," in address and territory.level != Level.COMMUNE:
        candidates = territories_queries.search_places(address.rpartition(",")[2], inside=territory).candidates
        communes = [each.territory for each in candidates if each.is_inside and each.is_exact]
        if len(communes) == 1:
            return communes[0], None, None
    return territory, None, None
