"""Article images: re-encoded, described, placed by the text, moderated with their revision."""

import io
import re
import zipfile
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from PIL import Image

from boucle.after.library.models import Article, Notebook, Picture
from boucle.after.library.notebooks import actions as notebooks_actions
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.after.library.articles_helpers import build_form_data, secret
from tests.factories import accounts, library
from tests.html_forms import submit

pytestmark = pytest.mark.django_db
GPS = 0x8825  # the EXIF GPS block


@scenes.scene
def place() -> Territory:
    return library.place()


def photo(colour: str = "teal") -> SimpleUploadedFile:
    drawn = io.BytesIO()
    Image.new("RGB", (40, 30), colour).save(drawn, "PNG")
    return SimpleUploadedFile("photo.png", drawn.getvalue(), "image/png")


def propose(place: Territory, status: int = 200, **changes: Any) -> str:
    sent = build_form_data(picture=photo(), picture_description="Une clé au crochet", **changes)
    answer = Client().post(f"/t/{place.slug}/library/propose/", sent)
    assert answer.status_code == status
    return answer.content.decode()


def read(article: Article, client: Client | None = None) -> str:
    return (client or Client()).get(f"/b/{article.contribution.reference}/").content.decode()


def publish(article: Article) -> None:
    row = article.contribution
    row.refresh_from_db()
    lifecycle_actions.publish(contribution=row, by=rules.Principal(user=accounts.coordinator(row.territory)))


def test_an_image_is_displayed_where_the_text_references_it(place: Territory) -> None:
    propose(place, text="Avant ![Une clé](image:1) après.")
    article = Article.objects.get()
    publish(article)
    page = read(article)
    address = f"/b/{article.contribution.reference}/images/{article.pictures[0]}.webp"
    assert f'<img src="{address}" alt="Une clé" width="40" height="30" loading="lazy">' in page
    assert page.count(address) == 1
    answer = Client().get(address)
    assert (answer.status_code, answer["Content-Type"]) == (200, "image/webp")


def test_an_unreferenced_image_is_displayed_below_with_its_description(place: Territory) -> None:
    propose(place)
    article = Article.objects.get()
    publish(article)
    assert 'alt="Une clé au crochet"' in read(article)


def test_an_image_without_a_description_is_rejected(place: Territory) -> None:
    answer = Client().post(f"/t/{place.slug}/library/propose/", build_form_data(picture=photo()))
    assert answer.status_code == 422
    assert "Décrivez l’image en quelques mots." in answer.content.decode()
    assert Picture.objects.count() == 0


def test_a_file_that_is_not_an_image_is_rejected_with_a_message(place: Territory) -> None:
    file = SimpleUploadedFile("a.png", b"not a picture", "image/png")
    answer = Client().post(
        f"/t/{place.slug}/library/propose/", build_form_data(picture=file, picture_description="Rien")
    )
    assert answer.status_code == 422
    assert "choisissez un JPEG, un PNG ou un WebP" in answer.content.decode()


def test_a_new_image_is_pending_with_its_revision_and_visible_to_referents(place: Territory) -> None:
    key = secret(propose(place))
    article = Article.objects.get()
    publish(article)
    typed = {"picture": photo("red"), "picture_description": "Une porte rouge"}
    assert submit(Client(), f"/sheet/{key}/revise/", **typed).status_code == 302
    new = Picture.objects.get(description="Une porte rouge")
    address = f"/b/{article.contribution.reference}/images/{new.key}.webp"
    assert "Une porte rouge" not in read(article)
    assert Client().get(address).status_code == 404
    referent = Client()
    referent.force_login(accounts.coordinator(place))
    assert referent.get(address).status_code == 200
    assert "Une porte rouge" in referent.get(f"/moderation/{article.contribution.reference}/").content.decode()
    publish(article)
    assert "Une porte rouge" in read(article)
    article.refresh_from_db()
    assert len(article.pictures) == 2


def test_gps_metadata_is_stripped_from_images(place: Territory) -> None:
    taken = Image.new("RGB", (40, 30), "teal")
    exif = Image.Exif()
    exif.get_ifd(GPS)[2] = (50.0, 34.0, 12.0)
    drawn = io.BytesIO()
    taken.save(drawn, "JPEG", exif=exif)
    assert Image.open(io.BytesIO(drawn.getvalue())).getexif().get_ifd(GPS) == {2: (50.0, 34.0, 12.0)}
    file = SimpleUploadedFile("a.png", drawn.getvalue(), "image/png")
    sent = build_form_data(picture=file, picture_description="Une porte")
    assert Client().post(f"/t/{place.slug}/library/propose/", sent).status_code == 200
    stored = Image.open(io.BytesIO(bytes(Picture.objects.get().image)))
    assert (stored.format, len(stored.getexif())) == ("WEBP", 0)


def test_an_inline_image_without_alt_text_uses_its_description(place: Territory) -> None:
    propose(place, text="Avant ![](image:1) après.")
    article = Article.objects.get()
    publish(article)
    assert 'alt="Une clé au crochet"' in read(article)


@pytest.fixture
def gathered(place: Territory) -> Notebook:
    """Create a notebook of two articles with one image each: one inline, one below the text."""
    coordinator = accounts.coordinator(place)
    made = notebooks_actions.create_notebook(territory=place, user=coordinator, title="L’eau", introduction="")
    for number, text in enumerate(("Avant ![](image:1) après.", "Rien ne la montre."), 1):
        file = photo("teal" if number == 1 else "red")
        sent = build_form_data(
            picture=file, picture_description=f"Une clé {number}", text=text, title=f"Fiche {number}"
        )
        assert Client().post(f"/t/{place.slug}/library/propose/", sent).status_code == 200
        article = Article.objects.get(contribution__title=f"Fiche {number}")
        publish(article)
        notebooks_actions.add_entry(notebook=made, user=coordinator, reference=article.contribution.reference)
    return notebooks_actions.update_notebook(
        notebook=made, user=coordinator, title="L’eau", introduction="", is_open=True
    )


def download(notebook: Notebook, name: str) -> bytes:
    answer = Client().get(f"/notebooks/{notebook.slug}/document/{name}/")
    assert answer.status_code == 200
    return answer.content


def test_html_and_epub_exports_include_images_with_their_description(gathered: Notebook) -> None:
    page = download(gathered, "html").decode()
    book = zipfile.ZipFile(io.BytesIO(download(gathered, "epub")))
    chapters = "".join(book.read(name).decode() for name in book.namelist() if name.endswith("xhtml"))
    for number in (1, 2):
        assert f'alt="Une clé {number}"' in page
        assert f'alt="Une clé {number}"' in chapters
    stored = [name for name in book.namelist() if name.endswith(".jpg")]
    assert [Image.open(io.BytesIO(book.read(name))).size for name in stored] == [(40, 30), (40, 30)]
    assert all(f'src="{name.rpartition("/")[2]}"' in chapters for name in stored)


@pytest.mark.parametrize(("name", "reads"), [("html", 0), ("pdf", 1), ("odt", 1), ("epub", 1)])
def test_only_formats_that_embed_images_read_their_bytes(gathered: Notebook, name: str, reads: int) -> None:
    with CaptureQueriesContext(connection) as noted:
        download(gathered, name)
    assert sum('"library_picture"."image"' in each["sql"] for each in noted) == reads


def test_the_text_document_includes_images_with_their_description(gathered: Notebook) -> None:
    file = zipfile.ZipFile(io.BytesIO(download(gathered, "odt")))
    content = file.read("content.xml").decode()
    frames = re.findall(r'<draw:image[^>]*xlink:href="(Pictures/[^"]+jpeg)"', content)
    assert [Image.open(io.BytesIO(file.read(name))).size for name in frames] == [(40, 30), (40, 30)]
    assert re.findall(r"<svg:desc>(.*?)</svg:desc>", content)[1:] == ["Une clé 1", "Une clé 2"]
    assert "image:1" not in content


def test_the_pdf_includes_images(gathered: Notebook) -> None:
    assert len(re.findall(rb"/Subtype\s*/Image", download(gathered, "pdf"))) == 2


def test_a_missing_image_is_replaced_by_its_alt_text(place: Territory) -> None:
    whole = library.session(territory=place)
    row = whole.contribution
    row.text = "Avant ![Une clé](image:9) après."
    row.save()
    for name in ("html", "pdf", "odt", "epub"):
        assert Client().get(f"/b/{row.reference}/document/{name}/").status_code == 200
    page = Client().get(f"/b/{row.reference}/document/html/").content.decode()
    assert "Avant Une clé après." in page
