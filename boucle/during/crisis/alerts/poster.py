"""Print an alert on one page, for when networks are down: a poster, and a text for a loudspeaker car."""

from pathlib import Path
from typing import Any

import shapely
from django.utils.translation import gettext as _

from boucle.commons.maps.queries.drawing import draw_map
from boucle.commons.maps.registry import Area
from boucle.during.crisis.alerts import display, spoken
from boucle.during.crisis.alerts.display import AlertText
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.instructions import areas
from boucle.during.crisis.models import PublicAlert
from boucle.during.crisis.shelters.queries import list_available
from boucle.foundation.core import formatting, sms
from boucle.foundation.core.languages import site_language
from boucle.foundation.core.text import apply_french_spacing
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports as documents_exports

TEMPLATE = Path(__file__).parents[1] / "templates" / "crisis" / "alerts" / "poster.typ"
MAX_SHELTERS = 6
MARGIN_DEGREES = 0.0003  # about 30 m around the houses of named streets
MAX_SPOKEN_PLACES_LENGTH = 120  # the car drives along the streets, so a longer list is only in the way


@site_language()
def render_poster(alert: PublicAlert) -> bytes:
    """Arabic is left out, because the bundled fonts lack it."""
    main, *others = display.build_previews(alert)
    drawing, legend = _draw(alert)
    given = _("Published on %(moment)s") % {"moment": formatting.format_datetime(alert.sent_at or alert.written_at)}
    content = {
        "place": main.speaker,
        "given": given,
        "emergency": phrases.list_step_labels(["emergency"], main.language)[0],
        "main": _describe(main),
        "others": [_describe(each) for each in others if each.direction == "ltr"],
        "map": drawing,
        "legend": legend,
        "address": main.address,
        "qr": documents_engine.render_qr_svg(main.address),
        "words": {"map": _("Map of the affected areas, and of the open shelters"), "car": _("For the loudspeaker car")},
        "car": write_for_loudspeaker(main),
    }
    return documents_exports.render_pdf(TEMPLATE, content)


def write_for_loudspeaker(text: AlertText) -> str:
    headline, places, *steps = spoken.list_sentences(text)
    short_places = places if len(places) <= MAX_SPOKEN_PLACES_LENGTH else ""
    return sms.compose_message([text.exercise, text.speaker, headline, short_places, *steps, text.description])


def _describe(text: AlertText) -> dict[str, Any]:
    space = apply_french_spacing if text.language == "fr" else str
    return {
        "language": text.language,
        "exercise": text.exercise,
        "headline": space(text.headline),
        "places": space(text.paste_parts.streets),
        "steps": list(map(space, text.steps)),
        "description": space(text.description),
        "until": text.until,
    }


def _draw(alert: PublicAlert) -> tuple[str, list[str]]:
    """Return the map's SVG and its numbered shelters. A map of an area that cannot be drawn would mislead."""
    area = areas.build_zone_area(alert.zone) if alert.zone else areas.build_alert_area(alert)
    if area.shape is None and area.stretches:
        return "", []
    geometry = alert.zone.geometry if alert.zone else None
    if geometry is None and area.shape is not None:
        geometry = shapely.geometry.mapping(area.shape.buffer(MARGIN_DEGREES))
    zones = [Area(display.format_area(alert), "", geometry)] if geometry else []
    is_evacuation = alert.zone is not None and alert.zone.is_evacuation
    shelters = [each for each in list_available(alert.room) if is_evacuation and each.lat is not None]
    places = [(each.name, each.address, (each.lat or 0, each.lon or 0)) for each in shelters[:MAX_SHELTERS]]
    drawn = draw_map(display.get_page_territory(alert), zones, places, has_letters=False)
    if drawn is None:
        return "", []
    numbered = (each for each in drawn.legend if each[0].isdecimal())
    legend = [", ".join(filter(None, [f"{mark}. {name}", where])) for mark, name, where in numbered]
    return drawn.svg, [_("In blue: the area concerned.")] * len(zones) + legend
