"""What the documents of a plan made by the questionnaire show, read back from their PDFs."""

import io

import pypdf
import pytest
from PIL import Image

from boucle.before.plans.leaflet.content import build_content
from boucle.before.plans.leaflet.queries import get_leaflet
from boucle.before.plans.printing import content, parts
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.models import Refuge, Risk
from boucle.foundation.core import clock
from boucle.foundation.server.models import StoredSetting
from boucle.site.queries import list_risks
from tests import scenes
from tests.before.plans.interview_helpers import draft_plan
from tests.factories import plan_pages
from tests.roles import read_main

pytestmark = pytest.mark.django_db


@scenes.scene
def pcs():
    return draft_plan("FR", means1_name="Autocars", means1_phone="04 65 71 00 09")


@scenes.scene
def pgui():
    return draft_plan("BE")


def download(plan, name):
    response = plan_pages.client_for(plan.created_by).get(f"/plans/{plan.slug}/staff/{name}")
    return pypdf.PdfReader(io.BytesIO(response.content)).pages


def read(plan, name):
    return [" ".join(page.extract_text().split()) for page in download(plan, name)]


def test_the_plan_has_its_charts_its_forms_and_one_order_per_page(pcs):
    pages = read(pcs, "plan.pdf")
    wanted = ["Schéma d’alerte", "Organigramme", "mises à jour", "Main courante vierge", "Cyclone", "04 65 71 00 09"]
    assert [each for each in wanted if each not in " ".join(pages[2:])] == []
    assert [page.count("Article 1.") for page in pages if "Article 1." in page] == [1, 1, 1]


def test_a_pack_opens_with_the_logo_where_to_go_what_to_do_and_whom_to_call(pcs, settings):
    Image.new("RGB", (160, 20)).save(logo := io.BytesIO(), "WEBP")
    StoredSetting.objects.create(name="logo", value="a", file=logo.getvalue())
    settings.BOUCLE = settings.BOUCLE | {"LOGO": "a"}
    first = download(pcs, "role.pdf?role=Maire")[0]
    assert len(first.images) == 1
    assert all(each in first.extract_text() for each in ("Salle du conseil", "Prendre la direction", "Responsable"))


def test_the_dicrim_is_a_leaflet_with_the_towns_own_advice_and_nothing_private(pcs, client):
    staff, url = plan_pages.client_for(pcs.created_by), f"/t/{pcs.territory.slug}/leaflet/"
    own = {"text": "**Inondation.** Montez au fort. Restez-y."}
    staff.post(f"{url}change/", own)
    Refuge.objects.update(is_open=False)
    text = " ".join(pages := read(pcs, "leaflet.pdf"))
    assert len(pages) == 2 and text.count("Montez au fort") == 1 and "sirène" in text
    assert not any(each in text for each in ("Gymnase", "Révision", "couvert,", "Anne Roy"))
    assert {client.get(url + each).status_code for each in ("", "leaflet.pdf", "map.svg")} == {404}
    staff.post(f"{url}change/", own | {"is_public": "on"})
    assert "Éloignez-vous des bâtiments." in read_main(client.get(url)).get("region", "Séisme").names("listitem")


def test_a_belgian_leaflet_has_no_siren_and_none_of_the_plans_text(pgui):
    text = " ".join(read(pgui, "leaflet.pdf"))
    assert "BE-Alert" in text and "Gymnase" in text and "sirène" not in text and "Salle du conseil" not in text


def test_the_print_page_leads_to_the_one_leaflet_and_warns_of_local_qr_codes(pcs, settings):
    client, url = plan_pages.client_for(pcs.created_by), f"/plans/{pcs.slug}/paper/"
    page = client.get(url).text
    assert "DICRIM" in page and page.count("leaflet.pdf") == 1 and "QR codes ne" in page
    settings.ORIGIN = "https://boucle.example"
    assert "QR codes ne" not in client.get(url).text


def test_a_printed_list_repeats_neither_the_commune_nor_its_rows_names(pcs):
    Risk.objects.exclude(hazard__in=["shedding", "quake"]).delete()
    pcs.sections.update(reviewed_on=clock.today())
    whole = content.load_plan_content(pcs, is_staff=True)
    part = parts.build_section_part(content.find_section(whole, pcs.sections.get(content="risks")))
    assert [row[:-1] for row in part.blocks[-1].rows] == [("Coupure d’électricité",), ("Séisme",)]
    assert part.facts == ""


def test_official_risks_come_first_and_the_home_page_drops_none(pcs):
    assert build_content(get_leaflet(pcs.territory)).panels[0].title == "Séisme"
    sections_actions.open_plan_with_sections(
        plan=pcs, user=pcs.created_by, sections=[pcs.sections.get(content="risks")]
    )
    shown = list_risks(pcs.territory)
    assert (shown[0].label, len(shown)) == ("Séisme", Risk.objects.count())
    assert len(shown) > 8
