"""A recovery from a flood on Tuesday 10 March 2026, and its files."""

from datetime import UTC, datetime, timedelta
from uuid import uuid4

from boucle.after.recovery.actions import declarations, recoveries
from boucle.during.crisis.workspace.actions.closure import close_situation
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.enums import Nature

START = datetime(2026, 3, 10, 6, tzinfo=UTC)
ANSWERS = {"name": "Léa Modèle", "street": "2 rue des Tilleuls", "damage": "damaged", "lodging": "home"}


def crisis(place, name="Inondation", nature=Nature.REAL):
    return situations_actions.activate(territory=place, by=None, template=None, name=name, nature=nature)


def start(situation, user, phenomena=("flood",), commune=None, at=START):
    closed = situation if situation.is_closed else close_situation(situation=situation, user=user)
    dates = {"starts_at": at, "ends_at": at + timedelta(days=2)}
    commune = commune or closed.territory
    return recoveries.start_recovery(situation=closed, commune=commune, user=user, phenomena=phenomena, **dates)


def start_early(situation, user):
    """While the crisis is open."""
    dates = {"starts_at": START, "ends_at": START + timedelta(days=2)}
    commune = situation.territory
    return recoveries.start_recovery(situation=situation, commune=commune, user=user, phenomena=["flood"], **dates)


def file(recovery, user=None, **values):
    return declarations.declare(recovery=recovery, form_key=uuid4(), values=ANSWERS | values, user=user)
