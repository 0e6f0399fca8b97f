"""Look up articles."""

from django.db.models import QuerySet

from boucle.after.library.models import Article
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contribution, KindQuerySet
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


def _select_articles() -> KindQuerySet[Article]:
    return Article.objects.select_related(
        "contribution__territory",
        "contribution__theme",
        "contribution__situation",
        "contribution__merged_into",
        "session__contribution",
        "reuse_of__contribution",
    )


def select_public_articles() -> QuerySet[Article]:
    return _select_articles().published()


def find_article(reference: str) -> Article | None:
    return find_contribution_article(lifecycle_queries.find_by_reference(reference))


def find_contribution_article(contribution: Contribution | None) -> Article | None:
    if contribution is None or contribution.kind != "sheet":
        return None
    return _select_articles().filter(pk=contribution.pk).first()


def get_home_territory(contribution: Contribution) -> Territory:
    """Return the contribution's territory if it has public pages, or else the nearest enclosing one that does."""
    return territories_queries.find_group(contribution.territory)
