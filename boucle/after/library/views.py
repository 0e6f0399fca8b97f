"""Article lookup and read permission, shared by the library views."""

from django.http import Http404, HttpRequest

from boucle.after.library import queries
from boucle.after.library.models import Article
from boucle.foundation.accounts.views import current_user
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations.views import layout


def get_readable_article(request: HttpRequest, reference: str) -> Article:
    article = queries.find_article(reference)
    if article is None or not _can_read(request, article):
        raise Http404
    layout.set_page_territory(request, queries.get_home_territory(article.contribution))
    return article


def _can_read(request: HttpRequest, article: Article) -> bool:
    """Return whether the user may read the article. A published article stays readable after it is archived."""
    contribution = article.contribution
    if contribution.is_public or (contribution.state == State.ARCHIVED and contribution.published_at is not None):
        return True
    return lifecycle_rules.can_see(
        contribution, lifecycle_rules.Principal(user=current_user.get_member_or_none(request))
    )
