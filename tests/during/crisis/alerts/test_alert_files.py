"""Alert exports: valid against the CAP 1.2 schema, with areas that leave nobody out."""

from datetime import UTC, datetime, timedelta, timezone
from typing import Any

import pytest
import shapely
from lxml import etree

from boucle.during.crisis.alerts import exports as alerts_exports
from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.alerts.engine import paste_texts, phrases
from boucle.during.crisis.enums import CapMessageType
from boucle.during.crisis.geometry import areas
from boucle.during.crisis.models import PublicAlert
from boucle.foundation.core import sms
from boucle.foundation.territories.models import Outline, Territory
from tests import scenes
from tests.during.crisis.alerts.alert_files_helpers import SCHEMA
from tests.during.crisis.alerts.alerts_helpers import draft, send
from tests.factories import contributions, rooms
from tests.factories.rooms import Crew

CAP = {"c": alerts_exports.CAP_NAMESPACE}
SQUARE = {"type": "Polygon", "coordinates": [[[4.9, 45.7], [4.95, 45.7], [4.95, 45.75], [4.9, 45.75], [4.9, 45.7]]]}


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


@scenes.scene
def players() -> Crew:
    return rooms.crew(is_exercise=True)


def read(alert: PublicAlert) -> Any:
    return etree.fromstring(alerts_exports.render_cap(alert))


def draw(place: Territory, geometry: dict[str, Any]) -> None:
    west, south, east, north = shapely.geometry.shape(geometry).bounds
    Outline.objects.create(territory=place, geometry=geometry, south=south, west=west, north=north, east=east)


@pytest.mark.shared
def test_files_are_valid_and_an_exercise_is_marked_everywhere(crew: Crew, players: Crew) -> None:
    schema = etree.XMLSchema(etree.parse(SCHEMA))
    draw(crew.room.situation.territory, SQUARE)
    first = send(crew, circle="45.73,4.91 2")
    update = publication.create_alert(room=crew.room, user=crew.press, draft=draft(), follows=first)
    update = publication.approve_alert(alert=update, user=crew.mayor)
    end = publication.create_alert(room=crew.room, user=crew.press, draft=draft(), follows=update, is_end=True)
    end = publication.approve_alert(alert=end, user=crew.mayor)
    for alert in (first, update, end, send(players)):
        schema.assertValid(read(alert))
    file = read(end)
    assert file.findtext("c:msgType", namespaces=CAP) == CapMessageType.CANCEL
    references = file.findtext("c:references", namespaces=CAP).split(" ")
    assert [reference.split(",")[1] for reference in references] == [str(update.uid), str(first.uid)]
    exercise = read(send(players))
    assert exercise.findtext("c:status", namespaces=CAP) == "Exercise"
    texts = exercise.xpath("//c:headline | //c:event | //c:description | //c:instruction", namespaces=CAP)
    assert all(text.text.startswith("EXERCICE") for text in texts)


def test_an_area_is_made_of_borders_and_of_circles_where_none_is_drawn(crew: Crew) -> None:
    bron, oullins = crew.room.situation.territory, contributions.commune("Oullins")
    draw(bron, SQUARE)
    area = read(send(crew, communes=[bron, oullins])).find(".//c:area", CAP)
    assert area.findtext("c:areaDesc", namespaces=CAP) == "Bron, Oullins"
    assert len(area.findall("c:polygon", CAP)) == 1
    assert area.findtext("c:circle", namespaces=CAP) == "45.715,4.808 1.2"
    assert [code.findtext("c:value", namespaces=CAP) for code in area.findall("c:geocode", CAP)] == ["69029", "69149"]


def test_a_polygon_is_closed_counterclockwise_and_covers_everybody() -> None:
    coast = shapely.Point(4.9, 45.7).buffer(0.1, quad_segs=400).difference(shapely.Point(4.95, 45.75).buffer(0.03))
    (ring,) = areas.format_polygons([shapely.geometry.mapping(coast)])
    points = [tuple(map(float, point.split(","))) for point in ring.split(" ")]
    drawn = shapely.Polygon([(lon, lat) for lat, lon in points])
    assert points[0] == points[-1] and len(points) <= areas.MAX_POINTS
    assert drawn.exterior.is_ccw and drawn.covers(coast)
    assert areas.format_polygons([]) == []


def test_timestamps_have_the_offset_that_the_standard_requires() -> None:
    moment = datetime(2026, 7, 14, 20, 0, 5, 999, tzinfo=UTC)
    assert alerts_exports.format_cap_time(moment) == "2026-07-14T20:00:05-00:00"
    assert (
        alerts_exports.format_cap_time(moment.astimezone(timezone(timedelta(hours=2)))) == "2026-07-14T22:00:05+02:00"
    )


def test_each_preset_text_exists_in_each_language() -> None:
    known = phrases.load_phrases()
    for group in ("frame", "events", "steps"):
        for code, each in known[group].items():
            assert set(known["languages"]) <= set(each), (group, code)
    today = datetime(2026, 7, 14, 22, 30, tzinfo=UTC)
    assert phrases.format_expiry(today, today.date(), "fr") == "Jusqu’à 22\u00a0h\u00a030"
    assert phrases.format_expiry(today, today.date() - timedelta(days=1), "en") == "Until 14/07, 22:30"


def test_every_prepared_alert_keeps_its_instructions_in_the_gsm_alphabet() -> None:
    for language in ("fr", "nl", "de", "en", "es", "it", "pt"):
        steps = [label for _code, label in phrases.list_presets("steps", language)]
        for _code, event in phrases.list_presets("events", language):
            paste = paste_texts.compose_sms(paste_texts.AlertParts(event, steps, "", "https://a.example/", "Trooz"))
            assert not paste.size.non_gsm and all(sms.transliterate(step) in paste.text for step in steps)


def test_an_sms_names_its_sender_and_ends_with_the_link() -> None:
    steps = phrases.list_step_labels(["upstairs", "car", "school", "emergency"], "fr")
    parts = paste_texts.AlertParts("Inondation", steps, "Jusqu’à 22 h", "https://a.example/t/trooz/alerts/", "Trooz")
    short, whole = paste_texts.compose_sms(parts), paste_texts.compose_full(parts)
    assert short.text.startswith("Trooz: Inondation. Montez à l'étage.") and short.text.endswith(parts.address)
    assert whole.size.fits_broadcast and all(sms.transliterate(step) in whole.text for step in steps)


def test_coastal_and_overseas_hazards_have_a_cap_category_and_instructions() -> None:
    labels = ("Cyclone", "Submersion marine", "Tsunami", "Séisme", "Éruption volcanique")
    categories = [phrases.get_cap_category(phrases.find_event_code(each)) for each in labels]
    assert categories == ["Met", "Met", "Geo", "Geo", "Geo"]
    steps = ["eye", "shore", "heights", "aftershocks", "ash"]
    assert phrases.list_response_types(steps) == ["Shelter", "Avoid", "Evacuate", "Execute"]
