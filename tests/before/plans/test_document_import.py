"""Importing a docx, odt or PDF document as a plan, and a plan's attachments."""

import io
from datetime import timedelta

import odfdo
import pypdf
import pytest
import typst
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from boucle.before.plans import actions
from boucle.before.plans.attachments import actions as attachments_actions
from boucle.before.plans.importing import preview
from boucle.before.plans.importing.engine import outline, personal_data, tables
from boucle.before.plans.models import Attachment, Plan, StaffText
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.models import Refuge, Role
from boucle.foundation.core import clock
from boucle.foundation.files.engine.documents import archives
from boucle.foundation.lifecycle.rules import NotAllowedError
from tests.factories import accounts, contributions, plans
from tests.factories.documents import archive, docx, paragraph, table

DIRECTORY = [["Fonction", "Nom", "Portable"], ["Maire", "Anne Inventée", "06 39 98 00 01"], ["DGS", "Bob Fictif", ""]]
SHELTERS = [["Nom", "Places", "Remarque"], ["Gymnase", "200", "clé sous le pot"], ["École", "40", ""]]
BOX = f"<w:txbxContent>{paragraph('Couper le gaz.')}</w:txbxContent>"
PLAN = docx(
    paragraph("1. Alerte", is_bold=True),
    paragraph("La sirène sonne.", extra='<w:footnoteReference w:id="2"/><a:blip/>'),
    paragraph("Se confiner.", extra=f"<mc:Choice>{BOX}</mc:Choice><mc:Fallback>{BOX}</mc:Fallback>"),
    paragraph("1.1 Relais"),
    paragraph("Les clés sont chez Fictif."),
    paragraph("1.2 Seuils"),
    table([["Cote", "Action"], ["2 m", "Fermer le pont"]]),
    paragraph("ANNUAIRE"),
    table(DIRECTORY),
    paragraph("LIEUX"),
    table(SHELTERS),
    paragraph("Fiche de Mme Secret", is_bold=True),
    paragraph("Appeler le 06 39 98 00 02."),
    footnotes=f'<w:footnote w:id="2">{paragraph("Trois fois.")}</w:footnote>',
)


def list_outline(data: bytes) -> list[tuple[int, str]]:
    return [(chapter.depth, chapter.title) for chapter in preview.build_preview(data).chapters]


def build_pdf(password: str = "") -> bytes:
    writer, buffer = pypdf.PdfWriter(), io.BytesIO()
    writer.add_blank_page(595, 842)
    if password:
        writer.encrypt(password)
    writer.write(buffer)
    return buffer.getvalue()


@pytest.mark.django_db
@pytest.mark.parametrize("prepares", ["", "on"])
def test_a_word_plan_is_imported_whole_and_publishing_it_shows_nobody(client: Client, prepares: str) -> None:
    place = contributions.commune()
    client.force_login(user := accounts.coordinator(place))
    upload = {"file": SimpleUploadedFile("PCS.docx", PLAN)}
    url = client.post(reverse("plans:import_document", args=[place.slug]), upload)["Location"]
    form = client.get(url).context["form"]
    assert [each["field"].initial for each in form.list_tables()][:2] == ["", "directory"]
    assert not Plan.objects.exists()
    choices = {"name": "PCS", "table_1": "directory", "table_2": "refuges", "prepares_public_text": prepares}
    assert client.post(url, choices)["Location"] == client.post(url, choices)["Location"]

    plan = Plan.objects.get()
    assert not plan.is_public
    assert bytes(plan.attachments.get().content) == PLAN
    assert [person.contact.name for person in Role.objects.all() if person.contact] == ["Anne Inventée", "Bob Fictif"]
    assert list(Refuge.objects.values_list("seats", "is_open")) == [(200, False), (40, False)]
    public = " ".join(f"{each} {each.contribution.text}" for each in plan.sections.all())
    everything = public + " ".join(StaffText.objects.values_list("text", flat=True))
    for kept in (
        "Trois fois.",
        "Couper le gaz.",
        "(image",
        "clé sous le pot",
        "Mme Secret",
        "| 2 m | Fermer le pont |",
    ):
        assert everything.count(kept) == 1
    assert ("La sirène sonne." in public) == bool(prepares)
    assert [word for word in ("Fictif", "Secret", "06 39") if word in public] == []
    thresholds = plan.sections.get(contribution__title="Seuils")
    page = reverse("plans:section", args=[thresholds.contribution.reference])
    assert "<td>Fermer le pont</td>" in client.get(page).text
    assert client.get(reverse("plans:staff_plan_pdf", args=[plan.slug])).content.startswith(b"%PDF")
    actions.open_to_public(plan=plan, user=user)
    sections_actions.publish_section(section=plan.sections.get(pk=thresholds.pk), user=user)
    assert "Fermer le pont" not in Client().get(page).text


def test_headings_are_found_without_styles_and_steps_are_not_headings() -> None:
    assert list_outline(PLAN)[:4] == [(1, "Alerte"), (2, "Relais"), (2, "Seuils"), (1, "ANNUAIRE")]
    steps = docx(paragraph("Crue", style="Titre1"), paragraph("1. Alerter"), paragraph("2. Évacuer"))
    assert list_outline(steps) == [(1, "Crue")]


def test_an_odt_gives_its_headings_and_tables() -> None:
    document, buffer, grid = odfdo.Document("text"), io.BytesIO(), odfdo.Table("Annuaire")
    grid.set_values(DIRECTORY)
    document.body.extend([odfdo.Header(1, "Alerte"), odfdo.Header(2, "Annuaire"), grid])
    document.save(buffer)
    assert list_outline(buffer.getvalue()) == [(1, "Alerte"), (2, "Annuaire")]
    assert preview.build_preview(buffer.getvalue()).tables[0][1].rows == DIRECTORY


def test_a_pdf_gives_its_headings_and_tables() -> None:
    cells = ", ".join(f'"{cell}"' for row in DIRECTORY for cell in row)
    source = f"= 1. Alerte\nLa sirène sonne trois fois.\n== 1.1 Annuaire\n#table(columns: (4cm,) * 3, {cells})"
    data = typst.compile(source.encode(), ignore_system_fonts=True)
    assert list_outline(data) == [(1, "Alerte"), (2, "Annuaire")]
    found = preview.build_preview(data).tables[0][1]
    assert (found.rows, tables.guess_content(found, "")) == (DIRECTORY, "directory")


def test_a_long_text_is_split_without_losing_a_word() -> None:
    words = [f"mot{number}" for number in range(300)]
    texts = outline.split_text([" ".join(words[:290]), " ".join(words[290:])], 200)
    assert max(map(len, texts)) <= 200
    assert " ".join(texts).split() == words


@pytest.mark.parametrize("text", ["voir Anne Martin", "MARTIN Anne", "M. Martin", "0470/12.34.56", "a@exemple.fr"])
def test_names_and_numbers_are_detected(text: str) -> None:
    assert personal_data.has_personal_data(text, set())


@pytest.mark.parametrize(
    ("data", "cause"),
    [
        (build_pdf(), "scan"),
        (build_pdf("secret"), "mot de passe"),
        (b"\xd0\xcf\x11\xe0" + "EncryptedPackage".encode("utf-16-le"), "mot de passe"),
        (archive({"META-INF/manifest.xml": "<encryption-data/>"}), "mot de passe"),
        (b"\xd0\xcf\x11\xe0", "ancien format"),
        (archive({"word/document.xml": "<" * (archives.MAX_TAGS + 1)}), "décompressé"),
        (PLAN[:200], "endommagé"),
        (b"%PDF-1.7 cut", "endommagé"),
        (docx(paragraph("", extra="<a:blip/>")), "aucun texte"),
        (b"a;b", "pas un document"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_an_unreadable_file_gets_its_cause(data: bytes, cause: str) -> None:
    with pytest.raises(NotAllowedError, match=cause):
        preview.build_preview(data)


@pytest.mark.django_db
def test_attachments_are_for_staff_and_unconfirmed_uploads_are_purged(client: Client) -> None:
    plan = plans.plan()
    client.force_login(user := plans.manager(plan))
    url = reverse("plans:attachments", args=[plan.slug])
    assert "carte.svg" in client.post(url, {"file": SimpleUploadedFile("carte.svg", b"<svg/>")}, follow=True).text
    number = plan.attachments.get().pk
    download, delete = (reverse(f"plans:attachment{end}", args=[plan.slug, number]) for end in ("", "_delete"))
    response = client.get(download)
    assert (response.content, response["Content-Type"]) == (b"<svg/>", "application/octet-stream")

    attachments_actions.add_attachment(plan=None, user=user, name="PCS.docx", content=PLAN)
    Attachment.objects.update(created_at=clock.now() - timedelta(days=2))
    assert attachments_actions.purge_unconfirmed_uploads() == 1

    stranger = Client()
    stranger.force_login(accounts.user())
    importing = reverse("plans:import_document", args=[plan.territory.slug])
    assert {stranger.get(each).status_code for each in (url, download, importing)} == {403}
    assert stranger.post(delete).status_code == 403
    client.post(delete)
    assert not Attachment.objects.exists()
