"""Choose a plan's planning approach, and save placements (where a person puts an approach on two axes)."""

from collections.abc import Mapping

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.approaches.placements import find_approach, hash_participant
from boucle.before.plans.models import Placement, Plan, Section
from boucle.before.plans.models.placement import AXIS_LIMIT
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.lifecycle.rules import NotAllowedError


@transaction.atomic
def choose_approach(*, plan: Plan, user: User, code: str, with_steps: bool = False) -> Section | None:
    """Set the plan's approach. Raises if `code` is unknown.

    With `with_steps`, also create a draft section that lists the approach's steps, unless that section exists.
    """
    rules.check_manage(plan, user)
    chosen = find_approach(code)
    if chosen is None:
        raise NotAllowedError(_("Select one of the four planning methods."))
    plan.model = chosen.code
    plan.save(update_fields=["model"])
    actions.invalidate_pages(plan)
    title = core_text.clean_line(_("Method used for this plan: %(approach)s") % {"approach": chosen.name})
    if not with_steps or plan.sections.filter(contribution__title=title).exists():
        return None
    text = "\n".join(f"{number}. {step}" for number, step in enumerate(chosen.steps, start=1))
    return sections_actions.add_section(plan=plan, user=user, title=title, text=text)


@transaction.atomic
def save_placements(*, plan: Plan, token: str, points: Mapping[str, tuple[int, int] | None]) -> None:
    """Save where one anonymous person, identified by their cookie's `token`, puts each approach on the two axes.

    `points` maps an approach's code to (x, y), or to None to delete that placement. The code "" stands for the plan as
    it is made today. Raises for an unknown code or a point outside the axes.
    """
    for code, point in points.items():
        if code and find_approach(code) is None:
            raise NotAllowedError(_("Select one of the four planning methods."))
        placements = Placement.objects.filter(plan=plan, model=code, participant_hash=hash_participant(plan, token))
        if point is None:
            placements.delete()
        elif max(abs(point[0]), abs(point[1])) > AXIS_LIMIT:
            raise NotAllowedError(_("A position on the axes ranges from -100 to 100."))
        else:
            fields = {"x": point[0], "y": point[1], "day": clock.today()}
            Placement.objects.update_or_create(
                plan=plan, model=code, participant_hash=hash_participant(plan, token), defaults=fields
            )
