"""Load the four planning approaches, and summarise placements (where people put an approach on two axes)."""

import json
from collections import defaultdict
from dataclasses import dataclass
from functools import lru_cache
from importlib import resources
from typing import Any

from django.utils.translation import gettext as _

from boucle.before.plans.approaches import engine
from boucle.before.plans.models import Placement, Plan
from boucle.foundation.core import ids
from boucle.foundation.core.languages import get_language_code

MIN_PARTICIPANTS = 5  # with fewer, individual placements could be identified
CURRENT_PLAN_CODE = ""  # the plan as it is made today
COMPARISON_ROWS = ("stakes", "actors", "principles", "dynamics", "pluses", "minuses")


@dataclass(frozen=True)
class Approach:
    """A planning approach, described in one language.

    `rows` holds its column of the comparison table. Every approach has the same six rows.
    """

    code: str
    name: str
    summary: str
    rows: dict[str, list[str]]
    steps: list[str]


@lru_cache(maxsize=4)
def _load_approaches(language: str) -> tuple[Approach, ...]:
    text = resources.files("boucle.before.plans").joinpath("data/models.json").read_text(encoding="utf-8")
    return tuple(_parse_approach(model, language) for model in json.loads(text)["models"])


def _parse_approach(data: dict[str, Any], language: str) -> Approach:
    localized = data[language]
    return Approach(
        code=data["code"],
        name=localized["name"],
        summary=localized["summary"],
        rows={name: localized[name] for name in COMPARISON_ROWS},
        steps=localized["steps"],
    )


def list_approaches() -> tuple[Approach, ...]:
    return _load_approaches("en" if get_language_code() == "en" else "fr")


def find_approach(code: str) -> Approach | None:
    return next((approach for approach in list_approaches() if approach.code == code), None)


def list_subjects() -> list[tuple[str, str]]:
    """Return the (code, name) of everything that people can place: each approach, then the current plan."""
    return [
        *((approach.code, approach.name) for approach in list_approaches()),
        (CURRENT_PLAN_CODE, _("This plan, as it is made today")),
    ]


def hash_participant(plan: Plan, token: str) -> str:
    """Hash a participant's token with the plan id, so that it cannot be linked across plans."""
    return ids.hash_secret(f"{plan.pk}:{token}")


def get_own_placements(plan: Plan, token: str) -> dict[str, tuple[int, int]]:
    if not token:
        return {}
    placements = Placement.objects.filter(plan=plan, participant_hash=hash_participant(plan, token))
    return {placement.model: (placement.x, placement.y) for placement in placements}


@dataclass(frozen=True)
class SubjectPlacements:
    """An approach (or the current plan) with its placements.

    If there are too few placements to be anonymous, `summary` is None and `points` is empty.
    """

    code: str
    name: str
    summary: engine.Summary | None
    points: list[engine.Point]


def list_placements_by_subject(plan: Plan) -> list[SubjectPlacements]:
    points: defaultdict[str, list[engine.Point]] = defaultdict(list)
    for code, x, y in Placement.objects.filter(plan=plan).values_list("model", "x", "y").order_by("model", "x", "y"):
        points[code].append((x, y))
    subjects = []
    for code, name in list_subjects():
        summary = engine.summarise_points(points[code], MIN_PARTICIPANTS)
        subjects.append(SubjectPlacements(code, name, summary, points[code] if summary else []))
    return subjects
