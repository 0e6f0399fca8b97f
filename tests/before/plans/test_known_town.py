"""What public data says about a town reaches its plan and its DICRIM, whether it came before or after them."""

import io
from datetime import date
from importlib import import_module

import pypdf
import pytest
from django.apps import apps
from django.db import connection
from django.urls import reverse
from django.utils import translation

from boucle.before.plans.activation.instructions import list_first_instructions
from boucle.before.plans.entries import types
from boucle.before.plans.interview import model_text
from boucle.before.plans.leaflet.actions import save_leaflet
from boucle.before.plans.leaflet.content import build_content
from boucle.before.plans.leaflet.document import build_document
from boucle.before.plans.leaflet.queries import get_leaflet
from boucle.before.plans.models import Message, Plan
from boucle.before.town.importing.risk_import import GASPAR_CODES, resolve_risk_code
from boucle.before.town.models import Disaster, HazardZone, Refuge, Risk, Role, Site
from boucle.before.town.records.actions import editing
from boucle.before.town.records.sets import TownEntries
from boucle.before.town.risks.advice import ADVICE
from boucle.during.crisis.alerts.engine import phrases
from boucle.foundation.core.icons import render_icon
from boucle.foundation.documents import pdf
from boucle.foundation.territories.models import KnownRisk, Territory
from tests import scenes
from tests.before.plans.interview_helpers import answer, open_town
from tests.before.plans.village_helpers import get, read_pdf
from tests.factories import plan_pages
from tests.roles import read_main

pytestmark = pytest.mark.django_db
# Every code of GASPAR's national file of 5 October 2026, but "AUTRE".
CODES = (
    "11 112 113 114 115 116 117 12 121 122 123 124 125 126 127 13 14 15 16 17 171 172 174 175 176 18 "
    "21 211 212 213 214 22 23 24 25 31 311 312 313 314 315 316 317 32 321 322 33 34"
)
NANTES = "11 112 114 116 12 121 122 123 124 125 127 13 17 172 174 175 176 18 21 23 24 25"  # twelve hazards
HALL = "04 65 71 00 20"
ZONE = {"type": "MultiPolygon", "coordinates": [[[[4.905, 45.73], [4.91, 45.73], [4.91, 45.736], [4.905, 45.73]]]]}


def record(place, user, model, **fields):
    editing.add_entry(entry_set=TownEntries(place, types.BY_MODEL[model]), user=user, fields=fields)


def list_officially(place, codes):
    for code in codes.split():
        label, hazard = resolve_risk_code(code, "")
        KnownRisk.objects.get_or_create(territory=place, code=code, label=label, hazard=hazard)


@scenes.scene
def pcs() -> Plan:
    """A village with two risks, in which nobody types a place or a number."""
    place, user = open_town("FR")
    Territory.objects.filter(pk=place.pk).update(population=987)
    list_officially(place, "11 18")
    record(place, user, Site, name="École des Tilleuls", variety="school", lat=45.732, lon=4.902)
    record(place, user, Refuge, name="Gymnase", address="2 rue Haute", lat=45.734, lon=4.901)
    record(place, user, Role, function="Mairie", public_phone=HALL)
    record(place, user, Role, function="Peloton de gendarmerie du Pont", public_phone="04 65 71 00 21")
    HazardZone.objects.create(town=place, name="Crue centennale", hazard="flood", geometry=ZONE, is_public=True)
    for year in (*range(1983, 2021), 2020):  # two orders recognise the last flood
        day = date(year, 9, 8)
        Disaster.objects.create(town=place, label="Inondations et/ou Coulées de Boue", started_on=day, ended_on=day)
    Disaster.objects.create(town=place, label="Sécheresse", started_on=date(2022, 7, 1), ended_on=date(2022, 9, 30))
    client = plan_pages.client_for(user)
    answer(client, place, "risks", hazards=["flood", "radon"])
    answer(client, place, "team")
    answer(client, place, "roles", director=f"member{user.pk}", coordinator=f"member{user.pk}")
    answer(client, place, "places", meeting="Salle du conseil")
    answer(client, place, "equipment", channels=["door"])
    return Plan.objects.get(slug=answer(client, place, "contacts")["Location"].split("/")[2])


def add_risks(plan, codes):
    list_officially(plan.territory, codes)
    plan_pages.client_for(plan.created_by).post(reverse("plans:official_risks", args=[plan.territory.slug]))


def count_filled_panels(document) -> int:
    """Count the thirds of a side whose text reaches their lower half."""
    filled = set()
    pages = pypdf.PdfReader(io.BytesIO(pdf.render_pdf(document))).pages
    assert len(pages) == 2
    for number, page in enumerate(pages):

        def note(text, matrix, text_matrix, *_, number=number):
            x, y = pypdf.mult(text_matrix, matrix)[4:]
            if text.strip() and 36 < y < 330:
                filled.add((number, x // 281))

        page.extract_text(visitor_text=note)
    return len(filled)


def test_every_code_of_the_register_has_instructions_and_an_alert_and_tasks_unless_it_is_slow():
    assert set(GASPAR_CODES["codes"]) == {*CODES.split(), "AUT", "AUTRE"}
    without_tasks = set()
    for code in CODES.split():
        hazard = resolve_risk_code(code, "")[1]
        model, advice = model_text.load("hazards")[hazard], ADVICE[hazard]
        assert model["consequence"] and render_icon(advice.icon), code
        assert model_text.translate_alert(f"Bron : {model['alert']}")["en"], code
        with translation.override("en"):
            english = set(map(str, advice.steps))
        assert len(english - set(map(str, advice.steps))) == len(advice.steps) >= 3, code
        for country in map(model_text.load, model_text.COUNTRIES):
            tasks = model_text.fill(model, country["terms"]).get("tasks", ())
            assert {role for role, _minutes, _title in tasks} <= set(country["roles"]), code
        if "tasks" not in model:
            without_tasks.add(code)
    assert without_tasks == {"127", "18"}


def test_a_drought_never_forbids_tap_water(pcs):
    advice = list_first_instructions(territory=pcs.territory, template=None, hazard="drought", name="")
    text = " ".join([*advice, model_text.load("hazards")["drought"]["alert"]])
    assert "robinet" not in text and "bouteille" not in text and "tap" not in phrases.list_usual_steps("drought")


def test_a_late_risk_gets_the_same_content_once_and_no_text_lists_the_risks(pcs):
    add_risks(pcs, "15 127")
    KnownRisk.objects.create(territory=pcs.territory, code="1270", label="Argiles", hazard="clay")
    add_risks(pcs, "")
    expected = ["clay", "flood", "radon", "volcano"]
    for rows in (pcs.sections, Message.objects):
        assert sorted(rows.exclude(hazard="").values_list("hazard", flat=True)) == expected
    assert sorted(pcs.scenarios.values_list("hazard", flat=True)) == ["", "flood", "volcano"]
    panels = build_content(get_leaflet(pcs.territory)).panels
    assert [(len(each.steps), bool(each.role)) for each in panels] == [(4, True)] * 4
    for plan in Plan.objects.all():
        assert not plan.sections.filter(hazard="", contribution__text__icontains="radon").exists()


def test_the_plan_prints_and_maps_the_records_that_came_before_it(pcs):
    cover, *pages = read_pdf(get(pcs, "staff/plan.pdf"))
    text = " ".join(pages)
    assert "987" in cover and HALL in cover
    assert "04 65 71 00 21" in text and "Brigade de gendarmerie ou" not in text and "Mairie (standard)" not in text
    assert "École des Tilleuls" in read_main(get(pcs, "map/")).text and text.count("École des Tilleuls") == 2


def test_the_questionnaire_shows_what_the_records_hold(pcs):
    client, place = plan_pages.client_for(pcs.created_by), pcs.territory
    rows = client.get(f"/t/{place.slug}/plans/interview/?step=contacts").context["form"].rows
    assert [row.legend for row in rows if row.entry] == [
        "Mairie",
        "Peloton de gendarmerie du Pont",
        "École des Tilleuls",
    ]
    rows = answer(client, place, "contacts", site1_name="Camping").context["form"].rows
    assert [(row.key, name) for row in rows for name in row.form.errors] == [("site1", "variety")]


def test_a_number_that_comes_late_joins_the_plan(pcs):
    record(pcs.territory, pcs.created_by, Role, function="Préfecture", public_phone="04 65 71 00 22")
    directory = pcs.sections.get(content="directory")
    assert [each.public_phone for each in directory.persons.filter(function__startswith="Préf")] == ["04 65 71 00 22"]


def test_the_dicrim_gives_the_same_facts_on_paper_and_on_the_web(pcs, client):
    save_leaflet(town=pcs.territory, user=pcs.created_by, is_public=True)
    url = f"/t/{pcs.territory.slug}/leaflet/"
    page = client.get(url)
    facts = (HALL, "38 fois, la dernière en septembre 2020", "juillet 2022", "Crue centennale", "cancer du poumon")
    for text in (read_main(page).text, " ".join(read_pdf(client.get(f"{url}leaflet.pdf")))):
        assert [each for each in facts if each not in text] == []
        assert "Tilleuls" not in text and "04 65 71 00 21" not in text
    image = f"{url}map.svg"
    assert image in page.text and len(page.content) < 50_000 and "<svg" in client.get(image).text


@pytest.mark.parametrize("codes", ["", NANTES, pytest.param(CODES, marks=pytest.mark.exhaustive)])
def test_the_dicrim_fills_two_sides(pcs, codes):
    known = (resolve_risk_code(code, "") for code in codes.split() if code not in ("11", "18"))
    Risk.objects.bulk_create(Risk(town=pcs.territory, label=label, hazard=hazard) for label, hazard in known)
    assert count_filled_panels(build_document(get_leaflet(pcs.territory))) == 6


def test_the_upgrade_refiles_radon_and_water_cuts(pcs):
    Risk.objects.filter(code="18").update(hazard="other")
    pcs.scenarios.filter(hazard="flood").update(hazard="drought", name="Coupure d’eau potable")
    import_module("boucle.before.plans.migrations.0029_refile_hazards").refile(apps, connection.schema_editor())
    assert Risk.objects.get(code="18").hazard == "radon" and pcs.scenarios.filter(hazard="water").exists()
