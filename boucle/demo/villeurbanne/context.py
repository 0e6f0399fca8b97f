"""Villeurbanne's demo accounts and data files."""

import json
from typing import Any

from boucle.demo import seed
from boucle.foundation.accounts.enums import Post

CODE = "69266"
DATA_DIR = seed.DATA_DIR / "villeurbanne"
MAYOR = seed.Member("maire@boucle.example", "Claire, maire", CODE, post=Post.COORDINATOR)
DISPATCHER = seed.Member("standard@boucle.example", "Samir, au standard", CODE)
FACILITATOR = seed.Member("animation@boucle.example", "Maud, animatrice", "", post=Post.COORDINATOR)
MEMBERS = (MAYOR, DISPATCHER, FACILITATOR)


def load_data(name: str) -> Any:
    return json.loads((DATA_DIR / f"{name}.json").read_text(encoding="utf-8"))
