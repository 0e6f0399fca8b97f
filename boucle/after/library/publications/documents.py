"""Render a booklet (a notebook or a conference report) as HTML, PDF, ODT or EPUB."""

from collections.abc import Callable
from pathlib import Path

from django.http import Http404, HttpResponse
from django.template.loader import render_to_string
from django.utils.translation import gettext as _

from boucle.after.library.articles.images import load_jpegs
from boucle.after.library.engine.booklet import Booklet, Figure
from boucle.after.library.publications import booklets, epub, odt
from boucle.foundation.core import downloads
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports as documents_exports

TYPST_TEMPLATE = Path(__file__).parents[1] / "templates" / "library" / "paper" / "booklet.typ"
POINTS_PER_PIXEL = 72 / 150
MAX_IMAGE_WIDTH, MAX_IMAGE_HEIGHT = 465.0, 280.0  # points
FORMATS = (("html", "HTML"), ("pdf", "PDF"), ("odt", "ODT"), ("epub", "EPUB"))


def build_document_response(booklet: Booklet, extension: str, basename: str) -> HttpResponse:
    """Serve the booklet: inline for HTML, as a download otherwise. Raise Http404 if the extension is unknown."""
    if extension not in RENDERERS:
        raise Http404
    renderer, content_type = RENDERERS[extension]
    response = HttpResponse(renderer(booklet), content_type=content_type)
    return response if extension == "html" else downloads.as_file(response, f"{basename}.{extension}")


def render_html(booklet: Booklet) -> bytes:
    images = {
        figure.name: documents_engine.Image(figure.address, figure.width, figure.height) for figure in booklet.figures
    }
    chapters = [
        (chapter.title, documents_engine.render_markdown(chapter.text, images, key=str(number)))
        for number, chapter in enumerate(booklet.chapters, 1)
    ]
    return render_to_string("library/paper/booklet.html", {"booklet": booklet, "chapters": chapters}).encode()


def _render_pdf(booklet: Booklet) -> bytes:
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
            "on": booklets.format_today(),
        },
        "chapters": [
            {
                "title": chapter.title,
                "text": documents_engine.parse_tree(chapter.text, booklet.figures_by_name),
                "is-long": chapter.is_long,
            }
            for chapter in booklet.chapters
        ],
        "figures": {figure.name: _serialize_figure(figure) for figure in booklet.figures},
    }
    return documents_exports.render_pdf(TYPST_TEMPLATE, content, load_jpegs(booklet))


def _serialize_figure(figure: Figure) -> dict[str, object]:
    """Describe an image for the PDF template.

    Its width, in points, is for 150 dpi, reduced if needed to fit the maximum size.
    """
    width = min(figure.width * POINTS_PER_PIXEL, MAX_IMAGE_WIDTH, MAX_IMAGE_HEIGHT * figure.width / figure.height)
    return {"file": figure.file, "alt": figure.description, "width": round(width, 1)}


RENDERERS: dict[str, tuple[Callable[[Booklet], bytes], str]] = {
    "html": (render_html, "text/html; charset=utf-8"),
    "pdf": (_render_pdf, "application/pdf"),
    "odt": (odt.render_odt, "application/vnd.oasis.opendocument.text"),
    "epub": (epub.render_epub, "application/epub+zip"),
}
