"""A fact that a town changes is changed wherever it shows: in pages, documents and prepared messages."""

import json
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.plans.leaflet.document import build_document
from boucle.before.plans.leaflet.queries import get_leaflet
from boucle.before.plans.printing import content, documents
from boucle.before.town.models import HazardZone, Refuge, Sector
from boucle.before.town.risks.advice import get_advice
from boucle.foundation.core import clock
from tests.before.town.conftest import ANSWERS
from tests.html_forms import submit
from tests.sweeps.facts import Town
from tests.sweeps.readings import list_showing, read_site

pytestmark = [pytest.mark.essential, pytest.mark.slow, pytest.mark.usefixtures("db", "gateway")]
NAMESPACES = ("plans", "town", "crisis", "site:territory")
KEEP_THE_PAST = {
    "it is frozen on the day of the adoption": "plans:adopted_pdf",
    "it lists what changed": "plans:entries_history",
}
# Staff may tick "go upstairs" there, among the translated phrases, for a message that they then approve.
# The first route only says what taking shelter can mean.
OFFER_STANDARD_PHRASES = ("crisis:inform", "crisis:change_order", "crisis:give_order", "crisis:write_alert")


def read_everything(town):
    """Return what staff and residents read in calm times and in a flood, by reader and route."""
    texts = {}
    home = reverse("site:territory", args=[town.place.slug])
    starts = [home, reverse("plans:plan", args=[town.plan.slug]), town.url("overview")]
    records = town.list_edit_pages()  # some facts show nowhere else, and a sample might miss them
    for reader, client, urls in (("staff", town.client, starts + records), ("resident", Client(), starts)):
        texts |= {(reader, route): text for route, text in read_site(client, urls, NAMESPACES).items()}
    with town.flood() as board:
        for reader, client in (("staff in a flood", town.client), ("resident in a flood", Client())):
            found = read_site(client, [home, board], ("crisis", "site", "situations", "plans:activation"))
            texts |= {(reader, route): text for route, text in found.items()}
    past = {route for routes in KEEP_THE_PAST.values() for route in routes.split()}
    return {place: text for place, text in texts.items() if place[1] not in past}


def test_every_changed_fact_replaces_its_old_value_everywhere():
    town = Town()
    town.type_facts(keeps=True, is_open=True)
    old = town.type_facts()
    town.publish()
    before = read_everything(town)
    new = town.type_facts()
    after = read_everything(town)
    faults = []
    for was, now in zip(old, new, strict=True):
        places = list_showing(before, was.value)
        assert places, f"{was} shows nowhere."
        faults += [f"{was.name} is still in {place}" for place in list_showing(after, was.value)]
        faults += [f"{now.name} is not in {place}" for place in places - list_showing(after, now.value)]
    assert sorted(set(faults)) == []


@pytest.mark.exhaustive  # the same reading, from other first values
def test_what_the_questionnaire_and_the_model_wrote_follows_too():
    town = Town()
    town.publish()
    before = read_everything(town)
    town.type_facts()
    after = read_everything(town)
    answers = ["Maison Zarbel", "Halle Zorquin", "2 rue Zimbel", "Camping de la Plage", "04 65 71 00 09"]
    first_words = [*answers, *map(str, get_advice("flood").steps), "à l’étage"]
    assert all(list_showing(before, words) for words in first_words)
    left = [(words, *place) for words in first_words for place in list_showing(after, words)]
    assert [each for each in left if each[0] != "à l’étage" or each[2] not in OFFER_STANDARD_PHRASES] == []


def iter_edits(town):
    """Make one edit of each kind, and yield its name."""
    client, plan = town.client, town.plan
    section = plan.sections.get(hazard="flood")
    reference = section.contribution.reference
    x, y = town.place.lon, town.place.lat
    ring = [[x, y], [x + 0.01, y], [x + 0.01, y + 0.01], [x, y + 0.01], [x, y]]
    drawn = {"drawing": json.dumps({"type": "Polygon", "coordinates": [ring]})}
    for is_public in (False, True):
        submit(client, town.url("zones"), name=f"Onde {is_public}", is_public=is_public, unoffered=drawn)
        yield f"add a zone, public: {is_public}"
    zone = town.url("zone", HazardZone.objects.get(is_public=True).pk)
    submit(client, town.url("zones"), "Masquer au public")
    yield "hide a zone"
    submit(client, town.url("zones"), zone, delete="1")
    yield "delete a zone"
    measures = reverse("plans:measures", args=[reference])
    submit(client, measures, "Ajouter cette action", title="Fermer le pont", role="Maire")
    yield "add a measure"
    measure = section.measures.get(title="Fermer le pont").pk
    for name, fields in (("reword", {"title": "Fermer le gué"}), ("move", {"position": "1"}), ("only save", {})):
        town.submit(reverse("plans:measure", args=[reference, measure]), **fields)
        yield f"{name} a measure"
    submit(client, measures, reverse("plans:measure_retire", args=[reference, measure]), do="retire")
    yield "retire a measure"
    for name, url, fields in (
        ("exposed areas", reverse("plans:leaflet_change", args=[town.place.slug]), {"exposed_areas": "Le quai."}),
        ("move a section", reverse("plans:arrange", args=[reference]), {"position": "2"}),
        ("only save its place", reverse("plans:arrange", args=[reference]), {}),
        ("rename the plan", reverse("plans:change", args=[plan.slug]), {"name": "Plan Zorba"}),
        ("write the leaflet", reverse("plans:leaflet_change", args=[town.place.slug]), {"text": "Montez."}),
        ("only save the leaflet", reverse("plans:leaflet_change", args=[town.place.slug]), {}),
        ("rename a sector", town.url("sector", Sector.objects.get().pk), {"name": "Quartier Bas"}),
        ("move a shelter", town.url("edit", "refuges", Refuge.objects.get().pk), {"address": "9 rue Neuve"}),
        ("change a number", town.url("edit", "directory", town.role("Mairie").pk), {"public_phone": "04 65 71 00 77"}),
    ):
        assert town.submit(url, **fields).status_code == 302, name
        yield name


def read_paper(town):
    plan = documents.build_plan_document(content.load_plan_content(town.plan, is_staff=True))
    return repr((town.plan.name, plan.parts)), repr(build_document(get_leaflet(town.place)).parts)


def test_an_edit_outdates_the_paper_plan_and_the_leaflet_exactly_when_it_changes_their_print():
    town = Town(answers=ANSWERS | {"contacts": {"hall-public_phone": "04 65 71 00 10"}})
    edits, faults, start = iter_edits(town), [], clock.now()
    for step in range(1, 60, 2):
        with clock.freeze(start + timedelta(seconds=step * 10)):
            submit(town.client, town.get("plans:documents", town.plan.slug), "J’ai imprimé cette version")
            before = read_paper(town)
        with clock.freeze(start + timedelta(seconds=step * 10 + 10)):
            if (name := next(edits, None)) is None:
                break
            differs = [old != new for old, new in zip(before, read_paper(town), strict=True)]
            page = town.get("plans:documents", town.plan.slug).text
        warned = ["ne sont plus à jour" in page, "puis réimprimez-le" in page]
        if warned != differs or any(differs) == name.startswith("only"):
            faults.append(f"{name}: differs {differs}, warned {warned}")
    assert not faults, "\n".join(faults)
