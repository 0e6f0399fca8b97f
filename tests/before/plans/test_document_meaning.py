"""An imported plan keeps what its marks, signs, numbers and images mean."""

import io
import zipfile
from pathlib import Path

import pypdf
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from boucle.before.plans.importing import preview
from boucle.before.plans.models import Card, Plan, StaffText
from boucle.before.plans.printing import content, parts
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.models import Refuge, Role
from boucle.foundation.documents.engine import render_markdown
from tests import scenes
from tests.before.plans.interview_helpers import draft_plan
from tests.factories import accounts, contributions, plan_pages
from tests.factories.documents import archive, docx, odt, paragraph, table
from tests.html_forms import submit

CASES = Path(__file__).parents[4] / "shared" / "data" / "cases" / "round4"
needs_cases = pytest.mark.shared
pytestmark = pytest.mark.django_db


@scenes.scene
def pcs():
    plan = draft_plan("FR", means1_name="Autocars", means1_phone="04 65 71 00 09")
    sections_actions.save_staff_text(section=plan.sections.first(), user=plan.created_by, text="Code **12**.")
    return plan


def import_document(data, place=None):
    place = place or contributions.commune()
    client = plan_pages.client_for(accounts.coordinator(place))
    url = client.post(reverse("plans:import_document", args=[place.slug]), {"file": SimpleUploadedFile("a", data)}).url
    page = client.get(url)
    done = submit(client, page, url)
    assert done.status_code == 302, done.context["form"].errors
    return Plan.objects.latest("pk"), client, page.text


def read_staff_text():
    return " ".join(StaffText.objects.values_list("text", flat=True))


@needs_cases
@pytest.mark.shared
def test_corrections_by_hand_apply_and_are_named():
    _plan, _client, page = import_document((CASES / "reports" / "plan-corrected-by-hand.docx").read_bytes())
    assert "Bruno Parti" in page and "4471" in page
    text = read_staff_text()
    for kept in ("est le gymnase Nord", "≥ 4 m", "☐ oui ☑ non", "☑ oui ☐ non", "à compléter", "3. Ouvrir le gymnase"):
        assert kept in text
    assert not any(each in text for each in ("4471", "Cliquez", "Bruno"))
    assert [each.contact.phone[-2:] for each in Role.objects.all()] == ["02", "04", "05", "06"]
    assert [(each.seats, each.access[-3:]) for each in Refuge.objects.all()] == [(120, "oui"), (60, "non")]


@needs_cases
@pytest.mark.shared
def test_an_odt_leaves_out_struck_and_hidden_text():
    found = preview.build_preview((CASES / "reports" / "plan-corrected-by-hand.odt").read_bytes())
    assert found.left_out[:2] == ["au stade", "Note cachée."]
    assert not any(each in repr(found.chapters) for each in ("au stade", "cachée", "Bruno"))


def test_an_odt_list_continues_only_when_it_says_so():
    style = '<text:list-style xmlns:s="urn:oasis:names:tc:opendocument:xmlns:style:1.0" s:name="L">'
    item = '<text:list text:style-name="L" text:continue-numbering="{}"><text:list-item><text:p>Agir.</text:p>'
    lists = "".join(f"{item.format(each)}</text:list-item></text:list>" for each in ("false", "true", "false"))
    [chapter] = preview.build_preview(odt(f"{style}<text:list-level-style-number/></text:list-style>{lists}")).chapters
    assert [each.number for each in chapter.blocks] == [1, 2, 1]


@needs_cases
@pytest.mark.shared
def test_an_ordinary_plan_keeps_its_numbers_images_cards_and_bare_tables():
    plan, client, _page = import_document((CASES / "firsthour" / "pcs-saint-exemple.docx").read_bytes())
    assert str(plan.sections.filter(parent=None).first()) == "Arrêté municipal"
    cards = list(Card.objects.order_by("pk"))
    assert [len(card.steps) for card in cards] == [6, 4, 3]
    assert cards[0].steps[-1].startswith("Fin de la crise : Convoque")
    services = Role.objects.filter(section__contribution__title="Services")
    assert [each.public_phone[-2:] for each in services] == ["60", "17", "30"]
    assert list(Refuge.objects.values_list("seats", "beds")) == [(200, 60), (80, None)]
    flood = plan.sections.get(contribution__title="Risque inondation").contribution
    assert f'src="/plans/{plan.slug}/attachments/' in client.get(f"/s/{flood.reference}/").text
    printed = pypdf.PdfReader(io.BytesIO(client.get(f"/plans/{plan.slug}/staff/plan.pdf").content))
    assert sum(len(page.images) for page in printed.pages) >= 2


def describe(plan):
    """Markdown has several spellings for one text, so escapes and spaces are left out."""
    return [
        (
            each.number,
            str(each.section),
            each.section.hazard,
            each.section.phase,
            [it.minutes for it in each.measures],
            repr(parts.build_section_part(each).blocks)
            .replace("\\xa0", "")
            .replace("\\n", "")
            .replace("\\", "")
            .replace(" ", ""),
        )
        for each in content.load_plan_content(plan, is_staff=True).sections
    ]


@pytest.mark.parametrize("extension", ["docx", "odt"])
def test_an_exported_plan_is_imported_as_the_same_plan(pcs, extension):
    data = plan_pages.client_for(pcs.created_by).get(f"/plans/{pcs.slug}/staff/plan.{extension}").content
    copy, _client, _page = import_document(data, pcs.territory)
    assert (copy.name, copy.introduction.split()) == (pcs.name, pcs.introduction.split())
    assert describe(copy) == describe(pcs)


def test_edits_to_an_export_are_read_and_lose_no_list(pcs):
    data = plan_pages.client_for(pcs.created_by).get(f"/plans/{pcs.slug}/staff/plan.docx").content
    with zipfile.ZipFile(io.BytesIO(data)) as opened:
        files = {name: opened.read(name) for name in opened.namelist()}
    edited = files["word/document.xml"].replace(b"Anne Roy", b"Eva Neuve").replace(b">Centres d", b">Coins d")
    copy, _client, _page = import_document(archive(files | {"word/document.xml": edited}), pcs.territory)
    assert Role.objects.filter(section__plan=copy, contact__name="Eva Neuve").exists()
    assert "| Gymnase" in read_staff_text()


def test_note_marks_merged_counts_gaps_and_signs_change_no_figure():
    raised = '</w:t></w:r><w:r><w:rPr><w:vertAlign w:val="superscript"/></w:rPr><w:t>4'
    shelters = table([["Nom", "Places"], ["Halle\nNord", "80*"], ["École", "120"], ["Cantine", "^"]]).replace(
        "*", raised
    )
    shelters = shelters.replace(paragraph("^"), "<w:tcPr><w:vMerge/></w:tcPr>")
    lines = map(paragraph, ("4. Fermer.", "6. Ouvrir.", "- 5 °C : chauffer."))
    import_document(docx(paragraph("Hébergement", style="Titre1"), *lines, shelters))
    marked, *merged = Refuge.objects.values_list("seats", flat=True)
    assert marked in (None, 80) and merged == [120, None]
    shown = render_markdown(read_staff_text())
    assert '<ol start="6">' in shown and "- 5" in shown and "80⁴" in shown
