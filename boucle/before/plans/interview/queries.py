"""Read an interview's answers, and what the site already knows about the territory."""

from typing import Any

from boucle.before.plans.models import Interview
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.territories.models import KnownRisk, Territory

Answers = dict[str, dict[str, Any]]
MEMBER_PREFIX, PERSON_PREFIX = "member", "person"


def get_answers(territory: Territory) -> Answers:
    return Interview.objects.filter(territory=territory).values_list("answers", flat=True).first() or {}


def list_known_risks(territory: Territory) -> list[KnownRisk]:
    return list(KnownRisk.objects.filter(territory=territory).order_by("code"))


def list_members(territory: Territory) -> list[User]:
    """Return the members of the territory itself or, if it has none, those who cover it from above."""
    members = User.objects.filter(is_active=True).order_by("name", "email")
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


def list_team(territory: Territory, answers: Answers) -> dict[str, dict[str, str]]:
    """Return the name, phone and email of everyone who can be given a role."""
    data = answers.get("team", {})
    team = {}
    for user in list_members(territory):
        key = f"{MEMBER_PREFIX}{user.pk}"
        team[key] = {
            "name": user.name or user.email,
            "phone": data.get(f"{key}_phone", user.phone),
            "email": user.email,
        }
    return team | list_rows(data, PERSON_PREFIX)
