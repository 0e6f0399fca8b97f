"""API endpoints that list the themes and territories, whose codes the other endpoints take as input."""

from typing import Any

from django.http import HttpRequest
from django.utils.translation import gettext_noop
from ninja import Router

from boucle.commons.opendata.api import inputs
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.territories import queries as territories_queries

router = Router(tags=["lists"])


@router.get(
    "/themes",
    summary=gettext_noop("The themes, as a tree"),
    description=gettext_noop("Those of a situation when one is named, else all."),
    operation_id="themes",
)
def themes(request: HttpRequest, territory: str = "", situation: str = "") -> dict[str, Any]:
    found = inputs.resolve_situation(inputs.resolve_territory(territory), situation) if situation else None
    return {"items": [_serialize_branch(each) for each in situations_queries.list_offered_themes(found)]}


def _serialize_branch(node: situations_queries.Branch) -> dict[str, Any]:
    theme = node.theme
    children = [_serialize_branch(each) for each in node.children]
    return {"slug": theme.slug, "name_fr": theme.name_fr, "name_en": theme.name_en, "children": children}


@router.get(
    "/territories",
    summary=gettext_noop("Territories by name, postal code or point"),
    description=gettext_noop(
        "Without `q`, those where people are in charge. `inside` is the code of a territory to look in first."
    ),
    operation_id="territories",
)
def find(request: HttpRequest, q: str = "", inside: str = "") -> dict[str, Any]:
    if not q.strip():
        return {
            "items": [_serialize_territory(territory) for territory in territories_queries.list_open_territories()],
            "point": None,
        }
    found_place = territories_queries.search_places(q, inside=inputs.resolve_territory(inside) if inside else None)
    point = {"lat": found_place.point[0], "lon": found_place.point[1]} if found_place.point else None
    items = [
        {
            **_serialize_territory(candidate.territory),
            "postal_codes": list(candidate.postal_codes),
            "department": candidate.department,
        }
        for candidate in found_place.candidates
    ]
    return {"items": items, "point": point}


def _serialize_territory(territory: Any) -> dict[str, Any]:
    return {
        "code": territory.code,
        "slug": territory.slug,
        "name": territory.name,
        "level": territory.level,
        "lat": territory.lat,
        "lon": territory.lon,
        "is_open": territory.is_open,
    }
