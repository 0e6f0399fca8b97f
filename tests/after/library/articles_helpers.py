"""Helpers that `test_articles.py` shares with other tests."""

import re
from typing import Any

from boucle.foundation.core import clock
from boucle.foundation.guard import forms as guard_forms


def build_form_data(**changes: Any) -> dict[str, Any]:
    """Build form data that passes the anti-robot delay."""
    earlier = str(int(clock.now().timestamp()) - 60)
    sent = {
        "title": "Une fontaine par quartier",
        "variety": "method",
        "text": "Elle s’ouvre avec une clé[^1].\n\n[^1]: Deux voisins la gardent.",
        "redo": "Deux personnes, une heure.",
        "phase": "during",
        "hazard": "drought",
        "consent": "on",
        "stamp": guard_forms.TIMESTAMP_SIGNER.sign(earlier),
    }
    return {**sent, **changes}


def secret(html: str) -> str:
    found = re.search(r'href="/sheet/([^/"]+)/"', html)
    assert found is not None
    return found[1]
