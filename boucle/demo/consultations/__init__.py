"""Seed the demo consultations from fictional texts, by calling the real actions under a simulated clock.

Answers are drawn with a fixed random seed. Participants' access codes are random, except two fixed codes that demo
visitors can try.
"""

from collections.abc import Callable

from django.db import transaction

from boucle.demo.consultations import consent, delphi, dots, opinions, short_rounds
from boucle.demo.consultations.context import SeedContext
from boucle.foundation.accounts.models import User
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.opinions import maps

# The consultation that is seeded last appears first in the list.
SEED_MODULES = (dots, delphi, consent, short_rounds, opinions)

__all__ = [
    "seed_demo",
]


def _is_seeded(territory: Territory) -> bool:
    return Consultation.objects.filter(contribution__territory=territory).exists()


@transaction.atomic
def seed_demo(
    *,
    territory: Territory,
    situation: Situation | None,
    users: tuple[User, User],
    progress: Callable[[str], object] = lambda message: None,
) -> None:
    """Seed the consultations, unless the territory has some. `users` is (coordinator, facilitator)."""
    if _is_seeded(territory):
        return
    context = SeedContext(territory, situation, *users)
    for module in SEED_MODULES:
        progress(module.NAME)
        module.seed(context)
    for consultation in Consultation.objects.filter(contribution__territory=territory, method=Method.OPINIONS):
        maps.refresh_map(consultation)  # so that the map is ready for the first visitor
