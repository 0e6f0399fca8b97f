"""Translate the fields of the released questionnaire, posted or left in an unfinished interview, into today's rows."""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Any

from boucle.before.plans.interview import queries
from boucle.before.town.models import Role
from boucle.before.town.records.rows import Row
from boucle.foundation.accounts.models import Invitation, User
from boucle.foundation.territories.models import Territory

MARKER = "has_rows"  # posted by today's pages
LISTS = ("hazards", "channels", "competences")
PARTS = ("name", "phone", "email")
PERSON_FIELD = re.compile(r"((?:person|member|invited|listed)\d{1,12})_(name|phone|email|same)")
RENAMED = (
    (r"meeting", "post-name"),
    (r"fallback", "fallback-name"),
    (r"duty_phone", "duty-public_phone"),
    (r"(hall|authority|rescue|police|neighbours|water|power)", r"\1-public_phone"),
    (r"(stock\d)", r"\1-quantity"),
    (r"((?:means|site)\d)_phone", r"\1-contact_phone"),
    (r"((?:shelter|means|site)\d)_(\w+)", r"\1-\2"),
)


def select_team(posted: Mapping[str, Any]) -> dict[str, str]:
    """The released step "team" named people, to whom the next one gave roles."""
    return {name: str(value)[:254] for name, value in posted.items() if PERSON_FIELD.fullmatch(name)}


def translate(town: Territory, step: str, old: Mapping[str, Any], answers: queries.Answers) -> dict[str, Any]:
    if step == "roles":
        return _translate_roles(town, old, answers)
    return {_rename(name): value for name, value in old.items() if value not in (None, "", False)}


def complete(data: dict[str, Any], rows: Sequence[Row]) -> None:
    """Add to `data` what a page would have posted with it."""
    for row in rows:
        if data.get(f"{row.key}-{row.shown[0]}"):
            for each in row.fields:
                data.setdefault(each.html_name, each.value() if each.name != "form_key" else "")


def _rename(name: str) -> str:
    return next((found.expand(new) for old, new in RENAMED if (found := re.fullmatch(old, name))), name)


def _translate_roles(town: Territory, old: Mapping[str, Any], answers: queries.Answers) -> dict[str, Any]:
    people = _list_people(town, answers)
    holders = {role: key for role, key in old.items() if str(key) in people}
    spare = {key: key for key in people if key.startswith("person") and key not in holders.values()}
    data: dict[str, str] = {}
    for row, key in (holders | spare).items():
        data |= {f"{row}-contact_{part}": people[key][part] for part in PARTS}
        data |= {f"{row}-name_change": "successor", f"{row}-keeps_details": "on"}
    return data


def _list_people(town: Territory, answers: queries.Answers) -> dict[str, dict[str, str]]:
    sources = {
        "member": User.objects.filter(scopes__territory__inward__inside=town).values_list("pk", *PARTS),
        "invited": Invitation.objects.filter(territory=town).values_list("pk", *PARTS),
        "listed": Role.objects.filter(town=town)
        .exclude(contact=None)
        .values_list("pk", *(f"contact__{each}" for each in PARTS)),
    }
    people: defaultdict[str, dict[str, str]] = defaultdict(lambda: dict.fromkeys(PARTS, ""))
    for prefix, rows in sources.items():
        people |= {f"{prefix}{pk}": dict(zip(PARTS, values, strict=True)) for pk, *values in rows}
    for name, value in answers.get("team", {}).items():
        if value and (found := PERSON_FIELD.fullmatch(name)):
            people[found[1]][found[2].replace("same", "name")] = value
    return {key: each | {"name": each["name"] or each["email"]} for key, each in people.items()}
