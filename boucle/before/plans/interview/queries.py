"""Read the answers to the plan questionnaire, and what the site already knows about the territory."""

from typing import Any

from boucle.before.plans.interview.imported import ImportedPlan
from boucle.before.plans.models import Interview
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import Invitation, Scope, User
from boucle.foundation.core import clock, phones
from boucle.foundation.core.identity import MAILBOX_ONLY, Identity, pair, score_match
from boucle.foundation.core.text import tokenize
from boucle.foundation.territories.models import KnownRisk, Territory

Answers = dict[str, dict[str, Any]]
Team = dict[str, dict[str, str]]
PERSON_PREFIX = "person"


def get_answers(territory: Territory) -> Answers:
    answers = Interview.objects.filter(territory=territory).values_list("answers", flat=True).first() or {}
    return rekey_people(territory, answers)


def rekey_people(territory: Territory, answers: Answers) -> Answers:
    """Return the answers with up-to-date keys for the people that they name.

    A key says where a person is known from: "person1" (entered in the form), "listed7" (directory), "invited3" or
    "member5". It therefore changes when that person is invited or signs up.
    """
    if not (before := answers.get("people")):
        return answers
    entered = dict(answers.get("team", {}))
    known = list_known_people(territory, answers)
    for old, new in _map_keys(before, known, territory.country).items():
        for name in ("name", "phone", "email"):
            if not old.startswith(PERSON_PREFIX) and not known[new][name]:
                entered.setdefault(f"{new}_{name}", before[old][name])
    answers = answers | ({"team": entered} if "team" in answers else {})
    if "roles" in answers:
        moved = _map_keys(before, list_team(territory, answers), territory.country)
        answers["roles"] = {role: moved.get(key, key) for role, key in answers["roles"].items()}
    return answers


def _map_keys(before: Team, after: Team, country: str) -> dict[str, str]:
    gone = {key: person for key, person in before.items() if key not in after}
    old, new = (
        [Identity(each["name"].replace(each["email"], ""), each["phone"], each["email"], country) for each in team]
        for team in (gone.values(), after.values())
    )
    return {list(gone)[index]: list(after)[other] for index, other in pair(old, new).items()}


def list_known_risks(territory: Territory) -> list[KnownRisk]:
    return list(KnownRisk.objects.filter(territory=territory).order_by("code"))


def list_members(territory: Territory) -> list[User]:
    """Return the territory's own members or, if it has none, the members of enclosing territories."""
    members = User.objects.filter(is_active=True, is_observer=False).order_by("name", "email")
    own = members.filter(pk__in=Scope.objects.filter(territory=territory).values("user"))
    covering = Scope.objects.filter(accounts_queries.match_covering(territory.pk, None))
    return list(own) or list(members.filter(pk__in=covering.values("user")))


def list_rows(data: dict[str, Any], prefix: str) -> dict[str, dict[str, Any]]:
    """Group the fields named `<prefix><number>_<column>` by row, leaving out rows without a name."""
    rows: dict[str, dict[str, Any]] = {}
    for name, value in data.items():
        key, _separator, column = name.partition("_")
        if key.startswith(prefix):
            rows.setdefault(key, {})[column] = value
    return {key: row for key, row in rows.items() if row.get("name")}


def list_known_people(territory: Territory, answers: Answers) -> Team:
    """Return the members, the invited colleagues and the people of the imported directory, each once."""
    people = {
        f"member{user.pk}": {"name": user.name, "phone": user.phone, "email": user.email}
        for user in list_members(territory)
    }
    for each in Invitation.objects.filter(territory=territory, accepted_at=None, expires_at__gt=clock.now()):
        people[f"invited{each.pk}"] = {"name": each.name, "phone": each.phone, "email": each.email}
    for entry in ImportedPlan(territory, answers).directory:
        if (contact := entry.contact) and contact.name:
            people[f"listed{entry.pk}"] = {"name": contact.name, "phone": contact.phone, "email": contact.email}
    return _merge_duplicates(people, territory.country)


def list_team(territory: Territory, answers: Answers) -> Team:
    data = answers.get("team", {})
    known = {
        key: {name: data.get(f"{key}_{name}") or value for name, value in person.items()}
        for key, person in list_known_people(territory, answers).items()
    }
    for key, person in known.items():
        person["name"] = data.get(f"{key}_same") or person["name"]
    team = _merge_duplicates(known | list_rows(data, PERSON_PREFIX), territory.country)
    return {key: person | {"name": person["name"] or person["email"]} for key, person in team.items()}


def find_person_key(team: Team, name: str) -> str:
    """Return the key of the person who has this name, in any word order, or ""."""
    wanted = Identity(name, "", "", "")
    return next((key for key, each in team.items() if score_match(wanted, Identity(each["name"], "", "", ""))), "")


def _merge_duplicates(people: Team, country: str) -> Team:
    merged: Team = {}
    for key, person in people.items():
        same = (other for other, known in merged.items() if _is_same_person(known, person, country))
        first = next(same, key)
        merged[first] = {name: merged.get(first, person)[name] or value for name, value in person.items()}
    return merged


def _is_same_person(one: dict[str, str], other: dict[str, str], country: str) -> bool:
    """Compare two people by name or, if a name is missing, by email address or mobile number."""
    if one["name"] and other["name"]:
        return score_match(Identity(**one, country=country), Identity(**other, country=country)) > MAILBOX_ONLY
    if one["email"] and other["email"]:
        return one["email"].casefold() == other["email"].casefold()
    mailbox = set(tokenize((one["email"] or other["email"]).partition("@")[0].replace(".", " ")))
    if len(mailbox) > 1 and mailbox == set(tokenize(one["name"] or other["name"])):
        return True
    mobile = phones.find_mobile(one["phone"], country)
    return bool(mobile) and mobile == phones.find_mobile(other["phone"], country)
