"""Villeurbanne's demo accounts and data files."""

from datetime import datetime, timedelta
from typing import Any

from boucle.demo import seed
from boucle.foundation.accounts.enums import Post
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory

CODE = "69266"
DATA_DIR = seed.DATA_DIR / "villeurbanne"
COORDINATOR = seed.Member("coordination@boucle.example", "Hugo, à la coordination", post=Post.COORDINATOR)
MAYOR = seed.Member("maire@boucle.example", "Claire, maire", post=Post.COORDINATOR)
DISPATCHER = seed.Member("standard@boucle.example", "Samir, au standard")
FACILITATOR = seed.Member("animation@boucle.example", "Maud, animatrice", post=Post.COORDINATOR)
REFERENT = seed.Member("villeurbanne@boucle.example", "Référente de Villeurbanne")
MEMBERS = (
    COORDINATOR,
    MAYOR,
    DISPATCHER,
    FACILITATOR,
    REFERENT,
    seed.Member("sante@boucle.example", "Référent santé", theme="soins"),
    seed.Member("energie@boucle.example", "Référente énergie", theme="recharge"),
)


def get_town() -> Territory:
    return Territory.objects.get(code=CODE)


def load_data(name: str) -> Any:
    return seed.load_json(DATA_DIR / f"{name}.json")


def load_outline() -> Any:
    return seed.load_json(DATA_DIR / "outline.geojson")


def minutes_ago(minutes: float) -> datetime:
    return clock.now() - timedelta(minutes=minutes)
