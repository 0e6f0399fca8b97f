"""Apply a territory's mutual aid rules to a need (a request for help).

The rules set the verification level (trust) that a volunteer must have, and which needs are matched automatically. A
territory without rules inherits those of the nearest enclosing territory.
"""

from django.db.models import QuerySet

from boucle.during.mutual_aid.engine import text_rules
from boucle.during.mutual_aid.enums import (
    REQUIRED_TRUST,
    THEME_SENSITIVITIES,
    Sensitivity,
    Stage,
    TrustLevel,
)
from boucle.during.mutual_aid.matching import identity
from boucle.during.mutual_aid.models import HelpRules, Need
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.core import fast_select
from boucle.foundation.core import text as core_text
from boucle.foundation.territories.models import Territory

BATCH_SIZE = 200


def find_rules(territory: Territory) -> HelpRules | None:
    return next(iter(_list_rules(territory.pk)), None)


def find_help_phone(territory: Territory) -> str:
    return next((rules.phone for rules in _list_rules(territory.pk) if rules.phone), "")


def list_sensitivities(need: Need) -> list[Sensitivity]:
    """Return the sensitive aspects of a need, such as children or money.

    Before a dispatcher's review, use the theme, the requester's answer and the text. After the review, use only the
    theme and the dispatcher's answer.
    """
    theme = need.contribution.theme
    sensitivities = set(need.reviewed_sensitivities)
    if not need.are_sensitivities_reviewed:
        sensitivities.update(need.sensitivities, _infer_sensitivities(need))
    while theme is not None:
        sensitivities.update(THEME_SENSITIVITIES.get(theme.slug, ()))
        theme = theme.parent
    return [sensitivity for sensitivity in Sensitivity if sensitivity in sensitivities]


def _infer_sensitivities(need: Need) -> set[str]:
    contact = identity.find_author_contact(need.contribution)
    name, street = (contact.name, contact.street) if contact else ("", "")
    summaries = need.matches.active().values_list("summary", flat=True)
    sensitivities = text_rules.infer_sensitivities(core_text.fold(street), is_address=True)
    return sensitivities.union(
        *(text_rules.infer_sensitivities(core_text.fold(text)) for text in (need.contribution.text, name, *summaries))
    )


def get_required_trust(need: Need) -> TrustLevel:
    """Return the verification level that a volunteer must have to help with this need.

    If nobody has said what the need involves, it is assumed to involve every `Sensitivity`.
    """
    return _get_trust_for_sensitivities(
        need, list(Sensitivity) if need.are_sensitivities_unknown else list_sensitivities(need)
    )


def get_safe_trust(need: Need) -> TrustLevel:
    """Return the verification level for the worst case: every `Sensitivity`, until a dispatcher reviews the need.

    This is stricter than `get_required_trust`, because requesters and keyword lists both miss some sensitive needs.
    """
    return (
        get_required_trust(need)
        if need.are_sensitivities_reviewed
        else _get_trust_for_sensitivities(need, list(Sensitivity))
    )


def get_required_trust_for_text(need: Need, text: str) -> TrustLevel:
    """Return the verification level that a volunteer needs to read this message or summary."""
    return _get_trust_for_sensitivities(
        need, [Sensitivity(sensitivity) for sensitivity in text_rules.infer_sensitivities(core_text.fold(text))]
    )


def _get_trust_for_sensitivities(need: Need, sensitivities: list[Sensitivity]) -> TrustLevel:
    rules = find_rules(need.contribution.territory) if sensitivities else None
    return max(
        (
            TrustLevel(getattr(rules, sensitivity)) if rules else REQUIRED_TRUST[sensitivity]
            for sensitivity in sensitivities
        ),
        default=TrustLevel.NEW,
    )


def list_auto_matchable() -> list[Need]:
    """Return a batch of waiting needs that may be matched without a dispatcher.

    The batch is random. Otherwise the same unmatchable needs would fill it every time.
    """
    needs = select_for_auto_matching().select_related("contribution__territory").order_by("?")[:BATCH_SIZE]
    return [need for need in needs if is_auto_matchable(need)]


def select_for_auto_matching() -> QuerySet[Need]:
    """Return the waiting needs for which `is_auto_matchable` may be true."""
    return select_open_needs().filter(
        stage=Stage.WAITING,
        urgent_since=None,
        needs_review=False,
        contribution__theme__in=HelpRules.themes.through.objects.values("theme"),
    )


def is_auto_matchable(need: Need) -> bool:
    """Return whether a need may be matched without a dispatcher.

    A possible emergency or possible spam always needs a dispatcher. So does a requester who is involved in a report.
    """
    rules = find_rules(need.contribution.territory)
    theme = need.contribution.theme_id
    if rules is None or theme is None or not rules.themes.filter(pk=theme).exists():
        return False
    return not (need.is_urgent or need.needs_review or identity.is_involved_in_report(need))


@fast_select.cache_sql
def _list_rules(territory_id: int) -> QuerySet[HelpRules]:
    rules = HelpRules.objects.filter(territory__inward__inside=territory_id)
    return rules.order_by("territory__inward__distance", "pk")
