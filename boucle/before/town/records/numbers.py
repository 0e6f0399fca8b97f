"""The numbers that a town does not type: the national ones, and the duty lines of its group or of its communes."""

import re
from collections.abc import Collection

from boucle.before.town.enums import FindingKind
from boucle.before.town.findings.engine import find_service
from boucle.before.town.models import Finding, Role
from boucle.before.town.records import queries
from boucle.foundation.core import countries, phones
from boucle.foundation.core.text import fold
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory

Number = tuple[str, str]  # whose it is, and the number
NATIONAL_PHONES = frozenset(phone for each in countries.BY_CODE.values() for _name, phone in each.emergency.directory)
DUTY_LINE = re.compile(r"astreinte( (inter)?communale| de la (commune|mairie))?|duty line")  # a whole, folded function


def list_public_numbers(town: Territory) -> list[Number]:
    return [*filter(None, [find_hall_number(town)]), *list_national_numbers(town)]


def list_national_numbers(town: Territory) -> list[Number]:
    return [(str(name), phone) for name, phone in town.national.emergency.directory]


def find_hall_number(town: Territory) -> Number | None:
    """The town hall's is the only row of the directory that is public."""
    if (hall := queries.find_town_hall(town)) is None:
        return None
    return str(town.national.hall), phones.format_for_display(hall.public_phone, town.country)


def is_duty_line(row: Role) -> bool:
    return bool(DUTY_LINE.fullmatch(fold(row.function)))


def map_duty_lines(town_ids: Collection[int]) -> dict[int, str]:
    """Give each town's duty line or else its town hall's number, as it recorded it or as public data gives it.

    These are services' numbers, never a person's, so a group and its communes see them whatever their rights.
    """
    found = Finding.objects.filter(town__in=town_ids, kind=FindingKind.TOWN_HALL, is_gone=False).order_by("-pk")
    published = {town: facts["phone"] for town, facts in found.values_list("town", "facts") if "phone" in facts}
    rows = Role.objects.filter(town__in=town_ids, is_retired=False).exclude(public_phone="").order_by("-pk")
    halls = {row.town_id: row.public_phone for row in rows if find_service(row.function) == FindingKind.TOWN_HALL}
    return published | halls | {row.town_id: row.public_phone for row in rows if is_duty_line(row)}


def list_outside_numbers(town: Territory) -> list[Number]:
    return [*list_partner_lines(town), *list_national_numbers(town)]


def list_partner_lines(town: Territory) -> list[Number]:
    """Return a commune's group's duty line, or a group's communes' and their prefecture's numbers."""
    is_group = town.level == Level.EPCI
    if is_group:
        partners = Territory.objects.filter(outward__outside=town, level=Level.COMMUNE)
    else:
        partners = Territory.objects.filter(inward__inside=town, level=Level.EPCI)
    names = dict(partners.exclude(group_access=GroupAccess.NONE).order_by("name").values_list("pk", "name"))
    lines = map_duty_lines(names)
    found = [(name, lines[pk]) for pk, name in names.items() if pk in lines]
    if is_group:
        found += _list_prefectures(names)
    return [(name, phones.format_for_display(phone, town.country)) for name, phone in found]


def _list_prefectures(commune_ids: Collection[int]) -> list[Number]:
    found = Finding.objects.filter(town__in=commune_ids, kind=FindingKind.PREFECTURE, is_gone=False)
    return sorted(
        {(each.get("name", ""), each["phone"]) for each in found.values_list("facts", flat=True) if "phone" in each}
    )
