"""Where a plan's crisis team meets. These places are records of the town."""

from django.db.models import Exists, OuterRef

from boucle.before.plans.models import Activation, Plan, Section
from boucle.before.town.enums import MEETING_PLACES, StakeType
from boucle.before.town.models import Site
from boucle.before.town.records.queries import select_records
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory


def list_command_posts(town: Territory, plan: Plan | None) -> list[Site]:
    """Return the command posts, then the fallback locations. A plan that lists some of the town's uses only those."""
    is_listed = Exists(Section.objects.filter(plan=plan.pk if plan else 0, stakes=OuterRef("pk")))
    posts = select_records(Site, town).filter(variety__in=MEETING_PLACES).annotate(is_listed=is_listed)
    ordered = sorted(posts, key=lambda each: each.variety != StakeType.POST)
    return [each for each in ordered if each.is_listed] or list(ordered)


def find_meeting_place(activation: Activation) -> str:
    """Return "" unless exactly one place is recorded: nobody is sent to a guess."""
    plan = activation.plan
    places = list_command_posts(plan.territory if plan else activation.situation.territory, plan)
    posts = [each for each in places if each.variety == StakeType.POST]
    if len(posts) != 1:
        return ""
    place = posts[0].name_and_address
    if activation.situation.territory.level == Level.COMMUNE:
        return place
    return site_gettext("%(place)s (mayors may stay in their commune)") % {"place": place}
