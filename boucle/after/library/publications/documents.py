"""Render a booklet (a notebook or a conference report) as HTML, PDF, docx, ODT or EPUB."""

from functools import partial

from django.http import HttpResponse
from django.template.loader import render_to_string

from boucle.after.library.articles.images import load_jpegs
from boucle.after.library.engine.booklet import Booklet
from boucle.after.library.publications import epub
from boucle.foundation.core import downloads
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents.blocks import (
    Document,
    Markdown,
    Part,
    Photo,
    Prose,
)
from boucle.foundation.documents.responses import send_document

FORMATS = (("html", "HTML"), ("pdf", "PDF"), ("docx", "docx"), ("odt", "ODT"), ("epub", "EPUB"))


def build_document_response(booklet: Booklet, extension: str, basename: str) -> HttpResponse:
    """Serve the booklet: inline for HTML, as a download otherwise. Raise Http404 if the extension is unknown."""
    if extension == "html":
        return HttpResponse(render_html(booklet))
    if extension == "epub":
        response = HttpResponse(epub.render_epub(booklet), content_type="application/epub+zip")
        return downloads.as_file(response, f"{basename}.epub")
    return send_document(_build_document(booklet), basename, extension, is_attachment=True)


def render_html(booklet: Booklet) -> bytes:
    images = {
        figure.name: documents_engine.Image(figure.address, figure.width, figure.height) for figure in booklet.figures
    }
    chapters = [
        (chapter.title, documents_engine.render_markdown(chapter.text, images, key=str(number)))
        for number, chapter in enumerate(booklet.chapters, 1)
    ]
    return render_to_string("library/paper/booklet.html", {"booklet": booklet, "chapters": chapters}).encode()


def _build_document(booklet: Booklet) -> Document:
    jpegs = load_jpegs(booklet)
    photos = {
        each.name: Photo(each.description, each.width, each.height, partial(jpegs.__getitem__, each.file))
        for each in booklet.figures
    }
    return Document(
        booklet.title,
        [
            Part(each.title, blocks=[Prose(Markdown(each.text, photos))], begins_page=each.is_long or each.is_handout)
            for each in booklet.chapters
        ],
        layout="booklet",
        state=booklet.licence,
        lede=booklet.subtitle,
        header=booklet.title,
        address=booklet.address,
        language=booklet.language,
    )
