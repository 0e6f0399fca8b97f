"""Initiatives in the data·inclusion schema, version 1: one service and one structure for each."""

import re
from collections.abc import Callable, Iterator
from typing import Any

from django.utils import timezone

from boucle.commons.opendata.enums import OPEN_LICENCE
from boucle.during.initiatives.enums import Side
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory
from boucle.site.open_data.engine import Selection
from boucle.site.open_data.queries import contributions

MIN_NAME_LENGTH, MAX_NAME_LENGTH, MIN_DESCRIPTION_LENGTH = 3, 150, 5
INSEE_CODE = re.compile(r"\d[\dAB]\d{3}")
AUDIENCES = {
    "families": "familles",
    "elderly": "seniors",
    "disabled": "personnes-en-situation-de-handicap",
    "young": "jeunes",
    "homeless": "personnes-en-situation-durgence",
}
CONTACT_MODES = {
    "phone": "telephoner",
    "email": "envoyer-un-courriel",
    "website": "utiliser-lien-mobilisation",
    "address": "se-presenter",
}
Values = dict[str, Any]


def _read_initiatives(territory: Territory) -> Iterator[Values]:
    """Skip calls for volunteers, which are not services, and other licences, which the schema cannot state."""
    for row in contributions.read("initiative", territory, Selection()):
        if row.values["side"] != Side.GIVE and row.values["licence"] == OPEN_LICENCE:
            yield row.values


def _describe(territory: Territory, values: Values, name: str) -> Values:
    source = f"boucle-{territory.code}".lower()
    is_commune = INSEE_CODE.fullmatch(values["territory"])
    name = name.rstrip(".")[:MAX_NAME_LENGTH]
    return {
        "source": source,
        "id": f"{source}--{values['id']}",
        "nom": name if len(name) >= MIN_NAME_LENGTH else f"{name} ({values['territory_name']})",
        "date_maj": timezone.localdate(values["verified_at"]),
        "lien_source": values["url"],
        "adresse": values["address"] or None,
        "commune": values["territory_name"] if is_commune else None,
        "code_insee": values["territory"] if is_commune else None,
        "latitude": values["lat"],
        "longitude": values["lon"],
        "telephone": values["phone"] or None,
        "courriel": values["email"] or None,
        "horaires_accueil": values["hours"] or None,
    }


def list_structures(territory: Territory) -> Iterator[Values]:
    for values in _read_initiatives(territory):
        name = values["organisation"] or values["title"]
        yield {**_describe(territory, values, name), "site_web": values["website"] or None}


def list_services(territory: Territory) -> Iterator[Values]:
    rows = Theme.objects.values_list("slug", "inclusion", "parent__inclusion")
    themes = {slug: own or inherited for slug, own, inherited in rows}
    for values in _read_initiatives(territory):
        service, text, theme = (
            _describe(territory, values, values["title"]),
            values["text"],
            themes.get(values["theme"]),
        )
        audiences = [AUDIENCES[name] for name in values["audiences"] if name in AUDIENCES]
        yield {
            **service,
            "structure_id": service["id"],
            "description": text if len(text) >= MIN_DESCRIPTION_LENGTH else f"{service['nom']} : {text}",
            "thematiques": [theme] if theme else None,
            "publics": audiences or None,  # no ticked audience does not mean “tous-publics”
            "modes_mobilisation": [mode for name, mode in CONTACT_MODES.items() if values[name]] or None,
            "lien_mobilisation": values["website"] or None,
        }


TABLES: dict[str, Callable[[Territory], Iterator[Values]]] = {"structures": list_structures, "services": list_services}
