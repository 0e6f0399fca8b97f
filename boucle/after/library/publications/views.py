"""Download a session as a document."""

from django.http import Http404, HttpRequest, HttpResponseBase
from django.views.decorators.http import require_safe

from boucle.after.library import views
from boucle.after.library.enums import ArticleType
from boucle.after.library.publications import booklets
from boucle.after.library.publications.documents import (
    build_document_response,
)
from boucle.foundation.situations.views import layout


@require_safe
def download_session(request: HttpRequest, reference: str, name: str) -> HttpResponseBase:
    """Download a session as HTML, PDF, docx, ODT or EPUB."""
    article = views.get_readable_article(request, reference)
    if article.type != ArticleType.SESSION:
        raise Http404
    response = build_document_response(booklets.build_session_booklet(article), name, f"boucle-{reference.lower()}")
    return layout.cache_if_anonymous(request, response)
