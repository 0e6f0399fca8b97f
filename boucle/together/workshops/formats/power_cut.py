"""The case on which Liège's tables work: what a power cut stops in this town.

Residents sit at the tables and the report may be published, so the case gives kinds of site and never their names.
"""

from collections import Counter, defaultdict

from django.utils.translation import gettext as _

from boucle.before.dominos.enums import Kind
from boucle.before.dominos.power_cut import draft, queries
from boucle.foundation.territories.models import Territory

TOWN_WIDE = (draft.MOBILE, draft.WATER, draft.DEVICES)  # their names are Boucle's own


def build_case(town: Territory) -> tuple[str, list[str]]:
    """Return the case's title, then Markdown for each of its sheet's two headings."""
    cut = _("A winter evening, 17:00. The grid operator sheds load, and nobody knows when the power will be back.")
    test = queries.find_current(town)
    lines = _list_losses(queries.compute_result(test)) if test else []
    if not lines:
        general = _("Lifts, heating and medical devices at home first; then phones; then, in places, tap water.")
        return _("A power cut (general case)"), [cut, general]
    return _("A power cut in %(town)s") % {"town": town.name}, [cut, "\n".join(lines)]


def _list_losses(result: queries.Result) -> list[str]:
    by_time: dict[str, Counter[str]] = defaultdict(Counter)
    for loss in result.lost:
        by_time[loss.when][_name(loss) + (f" ({_('assumed time')})" if loss.is_assumed else "")] += 1
    return [
        f"- **{when}** – " + ", ".join(name if count == 1 else f"{count} × {name}" for name, count in names.items())
        for when, names in by_time.items()
    ]


def _name(loss: queries.Outcome) -> str:
    site = loss.site
    if site.code in TOWN_WIDE:
        return site.name[:1].lower() + site.name[1:]
    if site.code == draft.POST:
        return _("command post")
    if site.is_shelter:
        return _("reception centre")
    return _("sensitive site") if site.kind == Kind.OTHER else str(Kind(site.kind).label)
