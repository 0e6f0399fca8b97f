"""Public views of an article, its versions and its images."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.views.decorators.http import require_safe

from boucle.after.library.articles import detail
from boucle.after.library.engine import formats
from boucle.after.library.enums import ArticleType
from boucle.after.library.models import Article
from boucle.after.library.publications import documents
from boucle.after.library.queries import lookups
from boucle.after.library.views import base
from boucle.commons.moderation.queries import versions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import page_cache
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.situations.views import layout

IMAGE_CACHE_SECONDS = 365 * 24 * 60 * 60


@require_safe
def article_detail(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show an article.

    An article that was merged into another redirects there. A reference with a non-standard spelling, such as lower
    case, redirects to the standard URL.
    """
    contribution = lifecycle_queries.find_by_reference(reference)
    if (
        contribution is not None
        and contribution.kind == "sheet"
        and (contribution.merged_into is not None or contribution.reference != reference)
    ):
        return redirect("library:sheet", lifecycle_queries.resolve_merged(contribution).reference, permanent=True)
    article = base.get_readable_article(request, reference)
    return layout.cache_if_anonymous(
        request, layout.render_page(request, "library/article.html", _build_article_context(request, article))
    )


def _build_article_context(request: HttpRequest, article: Article) -> dict[str, Any]:
    return {
        "article": article,
        "row": article.contribution,
        "detail": detail.build_article_detail(article),
        "history": versions.list_published_versions(article.contribution),
        "cite_formats": [(file_format.name, file_format.label) for file_format in formats.FORMATS.values()],
        "may_link": article.type == ArticleType.SESSION
        and accounts_rules.can_coordinate(request.user, article.contribution.territory_id),
        "session_formats": documents.FORMATS,
    }


@require_safe
def article_history(request: HttpRequest, reference: str) -> HttpResponseBase:
    """List an article's published versions and diff two of them."""
    article = base.get_readable_article(request, reference)
    published = versions.list_published_versions(article.contribution)
    change = versions.diff_chosen_versions(published, request.GET.get("from", ""), request.GET.get("to", ""))
    context = {"article": article, "row": article.contribution, "versions": published, "change": change}
    return layout.cache_if_anonymous(request, layout.render_page(request, "library/versions.html", context))


@require_safe
def article_image(request: HttpRequest, reference: str, key: str) -> HttpResponseBase:
    """Serve an article's image. Only referents may see an image that awaits moderation."""
    article = base.get_readable_article(request, reference)
    contribution = article.contribution
    is_shown = contribution.is_public and key in article.pictures
    if not is_shown and not lifecycle_rules.has_right(
        contribution, current_user.get_member_or_none(request), Right.SEE
    ):
        raise Http404
    stored = contribution.pictures.filter(key=key).first()
    if stored is None:
        raise Http404
    response = HttpResponse(bytes(stored.image), content_type="image/webp")
    if not is_shown:
        return page_cache.mark_private(response)
    return page_cache.mark_public(response, lookups.get_home_territory(contribution), seconds=IMAGE_CACHE_SECONDS)
