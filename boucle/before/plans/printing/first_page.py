"""The first page of a role's pack: where to go, the first things to do and whom to call."""

from collections.abc import Iterator

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.before.plans.cards import engine as cards_engine
from boucle.before.plans.printing import parts
from boucle.before.plans.printing.content import PlanContent
from boucle.before.plans.printing.packs import RolePack
from boucle.foundation.core.text import fold
from boucle.foundation.documents.blocks import Block, Boxes, Card, Markdown, Part, Prose, Table

MAX_STEPS = 5
MAX_CALLS = 10
MAX_SERVICES = 6  # leaves room for the team


def list_parts(whole_plan: PlanContent, pack: RolePack) -> Iterator[Part]:
    posts = [(each.label, each.place) for each in whole_plan.command_posts]
    if posts or whole_plan.is_staff:
        unknown = (_("Command post"), _("The plan has no line “Lieu de réunion : …” yet."))
        yield Part(_("Where to go"), blocks=[Boxes([posts or [unknown]])])
    yield Part("", blocks=list(_list_first_steps(pack)))
    yield Part(
        _("Whom to call"), facts=_("In danger? Call 112."), blocks=[_build_calls(whole_plan, pack)], ends_page=True
    )


def _list_first_steps(pack: RolePack) -> Iterator[Block]:
    """Take the role's general card. Without one, take the tasks that do not depend on the hazard."""
    card = min(pack.cards, key=lambda each: bool(each.trigger), default=None)
    has_one_hazard = len({each.numbered.section.hazard for each in pack.tasks}) == 1
    tasks = [each.measure.title for each in pack.tasks if has_one_hazard or not each.numbered.section.hazard]
    steps, later = _split_steps(card.steps[:MAX_STEPS] if card else tasks)
    if len(pack.tasks) > (0 if card else len(tasks)):
        steps.append(_("Meanwhile, follow the actions for the hazard, on the next pages."))
    first = [Markdown(str(each)) for each in steps[:MAX_STEPS]]
    yield Card(_("First things to do"), card.title if card else "", card.trigger if card else "", first)
    if later:
        yield Prose(Markdown(f"**{_('Throughout the crisis:')}** {' · '.join(later)}"))


def _split_steps(steps: list[str]) -> tuple[list[str], list[str]]:
    """Split after the last step that has a deadline. What follows, such as ending the crisis, is not done first."""
    timed = [rank for rank, step in enumerate(steps, start=1) if cards_engine.parse_step(step)["minutes"] is not None]
    end = max(timed, default=len(steps))
    return steps[:end], steps[end:]


def _build_calls(whole_plan: PlanContent, pack: RolePack) -> Block:
    if not whole_plan.is_staff:
        notice = _("Telephone numbers are not public: they are in the crisis team’s version of this pack.")
        return Prose(Markdown(notice))
    services = map(parts.build_person, pack.services[:MAX_SERVICES])
    team = parts.build_call_chain_block(pack.chain).chain
    rows: dict[tuple[str, ...], tuple[str, str, str]] = {}
    for each in (*services, *team, *map(parts.build_person, pack.people)):
        if fold(each.function) != fold(pack.role):
            row = (each.function, each.name or each.affiliation, "\n".join(each.phones))
            rows.setdefault((each.name or each.function, *each.phones), row)
    return Table("", (_("Function"), pgettext("entry", "Name"), _("Phone")), list(rows.values())[:MAX_CALLS])
