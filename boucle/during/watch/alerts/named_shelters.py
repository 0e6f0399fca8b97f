"""Find the shelters that an alert's text names."""

from boucle.during.watch.enums import CapMessageType
from boucle.during.watch.models import PublicAlert, Shelter
from boucle.during.watch.queries import is_exercise
from boucle.during.watch.shelters import queries as shelters_queries
from boucle.foundation.core.text import tokenize
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


def list_unavailable(alert: PublicAlert) -> list[Shelter]:
    return [each for each in list_named(alert) if each.closed_at or each.is_full]


@territories_queries.cache_by_revision
def find_open_shelter(territory: Territory) -> str:
    """Return the name and address of a shelter that has room, or ""."""
    shelter = next((each for each in shelters_queries.list_public_shelters(territory) if not each.is_full), None)
    return ", ".join(filter(None, [shelter.name, shelter.address])) if shelter else ""


def list_named(alert: PublicAlert) -> list[Shelter]:
    """Return the shelters whose name is in the alert, ignoring case, accents and punctuation."""
    if alert.type == CapMessageType.CANCEL:
        return []
    room = alert.room
    shelters = (
        room.shelters.all() if is_exercise(room) else shelters_queries.select_real_shelters(room.situation.territory)
    )
    words, named = build_search_text(alert), []
    # Try longer names and open shelters first, and remove each match from the text.
    # Otherwise "Gymnase Nord" would also match "Gymnase", or a closed shelter of the same name.
    for shelter in sorted(shelters, key=lambda each: (-len(normalize(each.name)), bool(each.closed_at), -each.pk)):
        name = normalize(shelter.name)
        if name.strip() and name in words:
            named.append(shelter)
            words = words.replace(name, " | ")
    return named


def build_search_text(alert: PublicAlert) -> str:
    """Return the alert's normalized texts and streets as one string to search."""
    parts = (part for text in alert.texts for part in (text["headline"], *text["steps"], text.get("description", "")))
    return "|".join(map(normalize, [*parts, *alert.streets]))


def normalize(text: str) -> str:
    return f" {' '.join(tokenize(text))} "
