"""What the documents of a plan made by the questionnaire show, read back from their PDFs."""

import io

import pypdf
import pytest
from PIL import Image

from boucle.before.plans import actions, blanks
from boucle.before.plans.models import Plan
from boucle.before.plans.printing import content, leaflet, parts
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.plans.sections.command_posts import find_command_posts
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
    assert all(each in first.extract_text() for each in ("Salle du conseil", "Rejoindre", "Préfecture", "Responsable"))


def test_the_dicrim_is_a_leaflet_with_the_towns_own_advice_and_nothing_private(pcs, client):
    dicrim = Plan.objects.get(regimes__code="dicrim")
    advice = dicrim.sections.get(contribution__title__contains="réflexes").contribution
    type(advice).objects.filter(pk=advice.pk).update(text="**Inondation.** Montez au fort. Restez-y.")
    Refuge.objects.update(is_open=False)
    text = " ".join(pages := read(dicrim, "plan.pdf"))
    assert len(pages) == 2 and text.count("Montez au fort") == 1 and "sirène" in text and "pas encore" in text
    assert not any(each in text for each in ("Gymnase", "Révision", "couvert,", "Anne Roy"))
    actions.open_to_public(plan=dicrim, user=dicrim.created_by)
    assert "Montez au fort" not in client.get(f"/plans/{dicrim.slug}/").text
    for section in dicrim.sections.all():
        text = blanks.strip_blanks(section.contribution.text)
        sections_actions.revise_section(section=section, user=dicrim.created_by, content={"text": text})
        sections_actions.publish_section(section=section, user=dicrim.created_by)
    panel = read_main(client.get(f"/plans/{dicrim.slug}/")).get("region", "Séisme")
    assert "Éloignez-vous des bâtiments." in panel.names("listitem")


def test_a_belgian_leaflet_has_no_siren_and_none_of_the_plans_text(pgui):
    text = " ".join(read(pgui, "leaflet.pdf"))
    assert "BE-Alert" in text and "Gymnase" in text and "sirène" not in text and "Salle du conseil" not in text


@pytest.mark.parametrize("line", ["- **Lieu de réunion** : Mairie", "**Poste de commandement :** Mairie"])
def test_the_command_post_is_read_in_the_text(line):
    assert [each.place for each in find_command_posts([line, "Lieu de repli: École"])] == ["Mairie", "École"]


def test_without_a_dicrim_the_leaflet_gives_the_plans_instructions_to_residents(pgui):
    flood = pgui.sections.get(hazard="flood").contribution
    text = "**Déclenchement.** Cote secrète.\n\n**Consignes à la population.** Évacuez le quai."
    type(flood).objects.filter(pk=flood.pk).update(text=text)
    printed = " ".join(read(pgui, "leaflet.pdf"))
    assert "Évacuez le quai" in printed and "secrète" not in printed


def test_the_print_page_leads_to_the_one_leaflet_and_warns_of_local_qr_codes(pcs, settings):
    client, url = plan_pages.client_for(pcs.created_by), f"/plans/{pcs.slug}/paper/"
    page = client.get(url).text
    assert "DICRIM" in page and "leaflet.pdf" not in page and "QR codes ne" in page
    settings.ORIGIN = "https://boucle.example"
    assert "QR codes ne" not in client.get(url).text


def test_a_printed_list_repeats_neither_the_commune_nor_its_rows_names(pcs):
    Risk.objects.exclude(hazard__in=["flood", "quake"]).delete()
    pcs.sections.update(reviewed_on=clock.today())
    whole = content.load_plan_content(pcs, is_staff=True)
    part = parts.build_section_part(content.find_section(whole, pcs.sections.get(content="risks")))
    assert [row[:-1] for row in part.blocks[-1].rows] == [("Inondation",), ("Séisme",)]
    assert part.facts == ""


def test_official_risks_come_first_and_the_home_page_drops_none(pcs):
    assert leaflet.build_leaflet(content.load_plan_content(pcs, is_staff=True)).panels[0].title == "Séisme"
    sections_actions.open_plan_with_sections(
        plan=pcs, user=pcs.created_by, sections=[pcs.sections.get(content="risks")]
    )
    shown = list_risks(pcs.territory)
    assert (shown[0].label, len(shown)) == ("Séisme", 8)
    Risk.objects.update(code="1")
    assert len(list_risks(pcs.territory)) == Risk.objects.count() > 8
