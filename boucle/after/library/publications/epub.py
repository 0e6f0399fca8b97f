"""Render a publication as EPUB 3, with one file per chapter."""

import io

from django.template.loader import render_to_string
from ebooklib import epub as ebook

from boucle.after.library.articles import images as articles_images
from boucle.after.library.engine.booklet import Booklet, Chapter
from boucle.after.library.publications import booklets
from boucle.foundation.documents import engine as documents_engine

STYLE = ebook.EpubItem(
    uid="style",
    file_name="style.css",
    media_type="text/css",
    content=b"img { max-width: 100%; height: auto } h1 { line-height: 1.15 } .soft { color: #555 }",
)


def render_epub(booklet: Booklet) -> bytes:
    book = ebook.EpubBook()
    book.set_identifier(booklet.address)
    book.set_title(booklet.title)
    book.set_language(booklet.language)
    book.add_metadata("DC", "rights", booklet.licence)
    book.add_metadata("DC", "source", booklet.address)
    book.add_item(STYLE)
    for name, content in articles_images.load_jpegs(booklet).items():
        book.add_item(ebook.EpubImage(uid=name, file_name=name, media_type="image/jpeg", content=content))
    first = _build_title_page(booklet)
    pages = [_build_chapter_page(booklet, chapter, number) for number, chapter in enumerate(booklet.chapters, 1)]
    for each in (first, *pages):
        each.add_item(STYLE)
        book.add_item(each)
    book.toc = pages
    book.spine = [first, "nav", *pages]
    book.add_item(ebook.EpubNcx())
    book.add_item(ebook.EpubNav())
    buffer = io.BytesIO()
    ebook.write_epub(buffer, book)
    return buffer.getvalue()


def _build_title_page(booklet: Booklet) -> ebook.EpubHtml:
    page = ebook.EpubHtml(title=booklet.title, file_name="title.xhtml", lang=booklet.language)
    page.content = render_to_string("library/paper/front.html", {"booklet": booklet, "today": booklets.format_today()})
    return page


def _build_chapter_page(booklet: Booklet, chapter: Chapter, number: int) -> ebook.EpubHtml:
    page = ebook.EpubHtml(title=chapter.title, file_name=f"chapter-{number}.xhtml", lang=booklet.language)
    images = {
        figure.name: documents_engine.Image(figure.file, figure.width, figure.height) for figure in booklet.figures
    }
    text = documents_engine.render_markdown(chapter.text, images, key=str(number))
    context = {"title": chapter.title, "text": text}
    page.content = render_to_string("library/paper/chapter.html", context)
    return page
