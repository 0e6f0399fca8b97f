"""A publication as a page on its own (HTML), a PDF, an ODT, an EPUB: each made from the same chapters."""

from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.template.loader import render_to_string
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.after.library.engine.booklet import Booklet, Figure
from boucle.after.library.enums import Variety
from boucle.after.library.models import Sheet
from boucle.after.library.publications import booklets, ebooks, texts
from boucle.after.library.sheets import pictures as sheets_pictures
from boucle.after.library.views import frames
from boucle.foundation.core import downloads, pictures
from boucle.foundation.documents import engine as documents
from boucle.foundation.documents import exports as paper
from boucle.foundation.situations.views import standing


def make_jpegs(booklet: Booklet) -> dict[str, bytes]:
    """By the name of their file; their bytes are read here, and nowhere else."""
    return {name: pictures.as_jpeg(image) for name, image in sheets_pictures.read_images(booklet.figures).items()}


TEMPLATE = Path(__file__).parents[1] / "templates" / "library" / "paper" / "booklet.typ"
POINTS_A_PIXEL = 72 / 150
WIDEST, HIGHEST = 465.0, 280.0  # points
FORMATS = (("html", "HTML"), ("pdf", "PDF"), ("odt", "ODT"), ("epub", "EPUB"))


@dataclass(frozen=True)
class DownloadedDocument:
    body: bytes
    type: str


def make_document(sheet: Sheet, name: str) -> DownloadedDocument | None:
    """A session in a format of `FORMATS`; None for another one."""
    return write_document(booklets.make_session_booklet(sheet), name) if name in WRITERS else None


def write_document(booklet: Booklet, name: str) -> DownloadedDocument:
    write, kind = WRITERS[name]
    return DownloadedDocument(write(booklet), kind)


def write_html(booklet: Booklet) -> bytes:
    shown = {figure.name: documents.Image(figure.address, figure.width, figure.height) for figure in booklet.figures}
    chapters = [
        (chapter.title, documents.markdown(chapter.text, shown, key=str(number)))
        for number, chapter in enumerate(booklet.chapters, 1)
    ]
    return render_to_string("library/paper/booklet.html", {"booklet": booklet, "chapters": chapters}).encode()


def print_pdf(booklet: Booklet) -> bytes:
    content = {
        "title": booklet.title,
        "subtitle": booklet.subtitle,
        "address": booklet.address,
        "licence": booklet.licence,
        "language": booklet.language,
        "words": {
            "contents": _("Contents"),
            "live": _("Kept up to date at"),
            "printed": _("Printed on"),
            "on": booklets.say_today(),
        },
        "chapters": [
            {"title": chapter.title, "text": documents.tree(chapter.text, booklet.by_name), "is-long": chapter.is_long}
            for chapter in booklet.chapters
        ],
        "figures": {figure.name: describe_figure(figure) for figure in booklet.figures},
    }
    return paper.pdf(TEMPLATE, content, make_jpegs(booklet))


def describe_figure(figure: Figure) -> dict[str, object]:
    """Its file, its words, and how wide it is printed: 150 pixels an inch, at most the page, at most a third of it
    high."""
    width = min(figure.width * POINTS_A_PIXEL, WIDEST, HIGHEST * figure.width / figure.height)
    return {"file": figure.file, "alt": figure.description, "width": round(width, 1)}


WRITERS: dict[str, tuple[Callable[[Booklet], bytes], str]] = {
    "html": (write_html, "text/html; charset=utf-8"),
    "pdf": (print_pdf, "application/pdf"),
    "odt": (texts.write_odt, "application/vnd.oasis.opendocument.text"),
    "epub": (ebooks.write_epub, "application/epub+zip"),
}


@require_safe
def download_session(request: HttpRequest, reference: str, name: str) -> HttpResponseBase:
    """HTML to read at once, PDF and ODT to take away."""
    sheet = frames.find_readable_sheet(request, reference)
    made = make_document(sheet, name) if sheet.variety == Variety.SESSION else None
    if made is None:
        raise Http404
    response = HttpResponse(made.body, content_type=made.type)
    if name != "html":
        downloads.as_file(response, f"boucle-{reference.lower()}.{name}")
    return standing.share_page(request, response)
