"""Shared state, data files and random sampling for seeding the demo consultations."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from random import Random
from typing import Any

from boucle.demo.seed import load_json
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.enums import Access, Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.setup import actions as setup_actions

DATA_DIR = Path(__file__).parents[1] / "data" / "consultations"
MIN_SCORE, MAX_SCORE = 1, 9


@dataclass(frozen=True)
class SeedContext:
    territory: Territory
    coordinator: User
    facilitator: User

    @property
    def by(self) -> lifecycle_rules.Principal:
        return lifecycle_rules.Principal(user=self.coordinator)

    def create_consultation(
        self, content: dict[str, Any], method: Method, access: Access, **settings: Any
    ) -> Consultation:
        return setup_actions.create_consultation(
            territory=self.territory,
            user=self.coordinator,
            title=content["title"],
            text=content["text"],
            method=method,
            access=access,
            facilitator=self.facilitator,
            **settings,
        )


def load_data(name: str) -> dict[str, Any]:
    data: dict[str, Any] = load_json(DATA_DIR / f"{name}.json")
    return data


def get_deadline_in_days(days: int) -> datetime:
    """Return 17:00 UTC, about 6 p.m. local time, `days` days from now."""
    return (clock.now() + timedelta(days=days)).replace(hour=17, minute=0, second=0, microsecond=0)


def sample_score(rng: Random, mean: float, spread: float) -> int:
    return max(MIN_SCORE, min(MAX_SCORE, round(rng.gauss(mean, spread))))


def sample_next_score(rng: Random, score: int, towards: float, pull: float) -> int:
    """Move `score` one or two points closer to `towards`, with the probability `pull`."""
    if score == towards or rng.random() > pull:
        return score
    step = min(abs(towards - score), rng.choice((1, 1, 2)))
    return round(score + step if towards > score else score - step)
