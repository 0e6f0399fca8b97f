"""The rules that hold for a need: those of its territory, or of the nearest one around it."""

from django.db.models import QuerySet

from boucle.during.exchange.engine import wording
from boucle.during.exchange.enums import CARE_TRUST, RUNNING, THEME_CARES, Care, Stage, Trust
from boucle.during.exchange.matching import people
from boucle.during.exchange.models import HelpRules, Need
from boucle.during.exchange.queries import select_open_needs
from boucle.foundation.core import text as texts
from boucle.foundation.territories.models import Territory

AT_ONCE = 200


def find_rules(territory: Territory) -> HelpRules | None:
    return _select_rules(territory).first()


def find_phone(territory: Territory) -> str:
    """The number on which residents reach a dispatcher; empty when nobody has set one."""
    return _select_rules(territory).exclude(phone="").values_list("phone", flat=True).first() or ""


def list_cares(need: Need) -> list[Care]:
    """What the theme, the answer and the words call for. Only a dispatcher's review overrules the last two."""
    theme, cares = need.contribution.theme, set(need.reviewed_cares)
    if not need.are_cares_reviewed:
        cares.update(need.cares, _infer_cares(need))
    while theme is not None:
        cares.update(THEME_CARES.get(theme.slug, ()))
        theme = theme.parent
    return [care for care in Care if care in cares]


def _infer_cares(need: Need) -> set[str]:
    """From every field that the volunteer reads."""
    contact = people.get_contact(need.contribution)
    name, street = (contact.name, contact.street) if contact else ("", "")
    summaries = need.matches.filter(standing__in=RUNNING).values_list("summary", flat=True)
    cares = wording.infer_cares(texts.fold(street), is_address=True)
    return cares.union(*(wording.infer_cares(texts.fold(text)) for text in (need.contribution.text, name, *summaries)))


def find_least_trust(need: Need) -> Trust:
    """How well somebody must be known for what the need is about. No answer counts as every answer."""
    return _find_trust(need, list(Care) if need.are_cares_unknown else list_cares(need))


def find_trust_for_text(need: Need, text: str) -> Trust:
    """The level that a volunteer needs to read this message or summary."""
    return _find_trust(need, [Care(care) for care in wording.infer_cares(texts.fold(text))])


def _find_trust(need: Need, cares: list[Care]) -> Trust:
    rules = find_rules(need.contribution.territory) if cares else None
    return max((Trust(getattr(rules, care)) if rules else CARE_TRUST[care] for care in cares), default=Trust.NEW)


def list_unfollowed() -> list[Need]:
    """Needs that wait, of themes where neighbours settle it themselves. Chance chooses where there are many: those that
    nobody can meet do not hold up the others."""
    waiting = select_open_needs().filter(
        stage=Stage.WAITING,
        urgent_since=None,
        needs_review=False,
        contribution__theme__in=HelpRules.themes.through.objects.values("theme"),
    )
    needs = waiting.select_related("contribution__territory").order_by("?")[:AT_ONCE]
    return [need for need in needs if is_unfollowed(need)]


def is_unfollowed(need: Need) -> bool:
    """A possible emergency, possible spam or a report always waits for a dispatcher."""
    rules, theme = find_rules(need.contribution.territory), need.contribution.theme_id
    if rules is None or theme is None or not rules.themes.filter(pk=theme).exists():
        return False
    return not (need.is_urgent or need.needs_review or people.is_involved_in_report(need))


def _select_rules(territory: Territory) -> QuerySet[HelpRules]:
    return HelpRules.objects.filter(territory__inward__inside=territory).order_by("territory__inward__distance", "pk")
