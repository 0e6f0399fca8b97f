"""What the printed situation report and the blank shelter register hold."""

from datetime import timedelta
from uuid import uuid4

import shapely

from boucle.after.lessons.debrief import report as after_action
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.reports.actions import drafts
from boucle.during.crisis.reports.exports import pdf
from boucle.during.crisis.shelters import exports as shelters_exports
from boucle.foundation.core import clock
from boucle.foundation.documents.responses import send_document
from tests import scenes
from tests.during.crisis.orders.orders_helpers import read_pdf
from tests.during.crisis.shelters.shelters_helpers import open_typed
from tests.factories import contributions, rooms
from tests.factories.lesson_pages import client_for


@scenes.scene
def crew() -> rooms.Crew:
    contributions.theme("hebergement")
    return rooms.crew()


def close_road(crew, name, *, is_public=True):
    line = shapely.LineString([(4.91, 45.73), (4.92, 45.73)])
    draft = maps_actions.ZoneDraft(uuid4(), ZoneKind.ROAD, name, shape=line, is_drawn=True)
    return maps_actions.create_zone(room=crew.room, user=crew.mayor, draft=draft, is_public=is_public)


def read(document):
    return " ".join(read_pdf(send_document(document, "report")))


def test_the_map_shows_only_what_was_public_at_the_time_of_the_figures(crew):
    open_typed(client_for(crew.mayor), crew.room)
    public, private = close_road(crew, "quai Bas"), close_road(crew, "voie Discrète", is_public=False)
    report = drafts.get_or_create_draft(room=crew.room, user=crew.mayor)
    report.sentences = {"changed": {"text": "La crue monte"}, "decided": {"text": "Évacuer à 21 h"}}
    with clock.freeze(clock.now() + timedelta(hours=1)):
        maps_actions.publish_zone(zone=private, user=crew.mayor)
        maps_actions.end_zone(zone=public, user=crew.mayor)
        close_road(crew, "rue Tardive")
    text = read(pdf.build_document(report))
    assert (
        text.index("Personnes évacuées")
        < text.index("quai Bas")
        < text.index("Évacuer à")
        < text.index("La crue monte")
    )
    assert "Gymnase" in text and "Discrète" not in text and "Tardive" not in text
    internal = after_action.build_report(crew.room)
    assert "Discrète" in repr(internal.parts[3]) and "Fiches" not in read(internal)


def test_only_a_report_of_an_earlier_release_prints_counters_and_it_gains_no_map(crew):
    close_road(crew, "quai Bas")
    report = drafts.get_or_create_draft(room=crew.room, user=crew.mayor)
    assert "Fiches" not in read(pdf.build_document(report))
    for figure in report.figures:
        del figure["is_counter"]
    text = read(pdf.build_document(report))
    assert "Fiches" in text and "quai Bas" not in text


def test_the_blank_register_of_a_shelter_with_a_long_name_is_one_page(crew):
    shelter = crew.room.shelters.create(
        territory=crew.room.situation.territory, name="Salle des fêtes " * 10, opened_at=clock.now()
    )
    [page] = read_pdf(send_document(shelters_exports.build_register(shelter), "register"))
    assert "112" in page
