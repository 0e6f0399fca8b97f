"""Export initiatives for data·inclusion, the French national directory of social services (schema version 1).

The schema has two tables, structures (providers) and services. Each initiative gets one row in each.
"""

import re
from collections.abc import Callable, Iterator
from typing import Any

from django.utils import timezone

from boucle.commons.opendata.datasets.engine import Selection
from boucle.during.initiatives.enums import Side
from boucle.foundation.core.languages import get_country
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory
from boucle.site.catalogue.queries import contributions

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


def _iter_exportable_initiatives(territory: Territory) -> Iterator[Values]:
    """Yield the initiatives that the schema can describe.

    Calls for volunteers are skipped, because they are not services. Rows that have another licence are skipped,
    because the schema has no licence field.
    """
    for row in contributions.iter_rows("initiative", territory, Selection()):
        if row.values["side"] != Side.GIVE and row.values["licence"] == get_country().licence.code:
            yield row.values


def _build_common_fields(territory: Territory, values: Values, name: str) -> Values:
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
    for values in _iter_exportable_initiatives(territory):
        name = values["organisation"] or values["title"]
        yield {**_build_common_fields(territory, values, name), "site_web": values["website"] or None}


def list_services(territory: Territory) -> Iterator[Values]:
    rows = Theme.objects.values_list("slug", "inclusion", "parent__inclusion")
    themes = {slug: own or inherited for slug, own, inherited in rows}
    for values in _iter_exportable_initiatives(territory):
        service = _build_common_fields(territory, values, values["title"])
        text = values["text"]
        theme = themes.get(values["theme"])
        audiences = [AUDIENCES[name] for name in values["audiences"] if name in AUDIENCES]
        yield {
            **service,
            "structure_id": service["id"],
            "description": text if len(text) >= MIN_DESCRIPTION_LENGTH else f"{service['nom']} : {text}",
            "thematiques": [theme] if theme else None,
            "publics": audiences or None,  # an empty list of audiences does not mean “tous-publics”
            "modes_mobilisation": [mode for name, mode in CONTACT_MODES.items() if values[name]] or None,
            "lien_mobilisation": values["website"] or None,
        }


TABLES: dict[str, Callable[[Territory], Iterator[Values]]] = {"structures": list_structures, "services": list_services}
