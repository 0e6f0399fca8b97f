"""Statistics on a situation's unmet needs, computed from its fiches."""

from django.db.models import Count, Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from boucle.during.initiatives.enums import Side
from boucle.during.initiatives.models import Initiative
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation

# `side` names the intended reader. A NEED fiche is for people who need help, so it offers help.
SEEKS_HELPERS = Q(side__in=[Side.GIVE, Side.BOTH])
OFFERS_HELP = Q(side__in=[Side.NEED, Side.BOTH])


def list_unmet_need_facts(situation: Situation) -> list[Fact]:
    """Return statistics on the initiatives that lacked helpers and the themes that lacked offers of help.

    Return [] if nothing was published.
    """
    initiatives = _select_ever_published(situation)
    counts = initiatives.aggregate(
        all=Count("pk"),
        seeking=Count("pk", filter=SEEKS_HELPERS),
        unmet=Count("pk", filter=SEEKS_HELPERS & Q(is_full=False)),
    )
    if not counts["all"]:
        return []
    page = reverse("moderation:situation_public", args=[situation.territory.slug, situation.slug])
    return [
        Fact(_("Initiatives that looked for helpers"), counts["seeking"], "", page),
        Fact(_("Of these, still short of volunteers"), counts["unmet"], "", page),
        Fact(_("Themes in which no help was found"), _count_uncovered_themes(situation, initiatives), "", page),
    ]


def _select_ever_published(situation: Situation) -> QuerySet[Initiative]:
    initiatives = Initiative.objects.filter(
        lifecycle_queries.match_serving(situation, "contribution__"), contribution__published_at__isnull=False
    )
    return initiatives.filter(contribution__erased_at__isnull=True).order_by()


def _count_uncovered_themes(situation: Situation, initiatives: QuerySet[Initiative]) -> int:
    """Count the situation's themes for which no fiche offers help, in the theme itself or in a subtheme."""
    covered = set(initiatives.filter(OFFERS_HELP).values_list("contribution__theme", flat=True).distinct())
    return sum(
        not covered & {theme.pk for theme in branch.list_themes()}
        for branch in situations_queries.list_offered_themes(situation)
    )
