"""Download a session as a document."""

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.views.decorators.http import require_safe

from boucle.after.library.enums import ArticleType
from boucle.after.library.models import Article
from boucle.after.library.publications import booklets
from boucle.after.library.publications.documents import RENDERERS, RenderedDocument, render_document
from boucle.after.library.views import base
from boucle.foundation.core import downloads
from boucle.foundation.situations.views import layout


def _render_session_document(article: Article, name: str) -> RenderedDocument | None:
    return render_document(booklets.build_session_booklet(article), name) if name in RENDERERS else None


@require_safe
def download_session(request: HttpRequest, reference: str, name: str) -> HttpResponseBase:
    """Download a session as HTML, PDF, ODT or EPUB."""
    article = base.get_readable_article(request, reference)
    document = _render_session_document(article, name) if article.variety == ArticleType.SESSION else None
    if document is None:
        raise Http404
    response = HttpResponse(document.body, content_type=document.content_type)
    if name != "html":
        downloads.as_file(response, f"boucle-{reference.lower()}.{name}")
    return layout.cache_if_anonymous(request, response)
