"""Keep the shelters of a DICRIM in step with the plan's, so that residents are not sent to a former address."""

from django.db.models import Q

from boucle.before.plans import actions
from boucle.before.plans.entries.actions import history
from boucle.before.plans.enums import EntryVerb
from boucle.before.plans.models import Refuge
from boucle.before.plans.queries import REMOVED_STATES
from boucle.foundation.accounts.models import User

SHELTER_FIELDS = ("name", "address", "lat", "lon", "seats", "beds")
IN_DICRIM = Q(section__plan__regimes__code="dicrim")


def update_copies(old: Refuge, new: Refuge | None, user: User) -> None:
    """Give the DICRIM's shelter of the same name and address the values that changed.

    Hide it if the plan's became private, or was removed (`new` is None) and no other plan lists it. Never publish it.
    """
    plan = old.section.plan
    if plan.regimes.filter(code="dicrim").exists():
        return
    same = Refuge.objects.filter(section__plan__territory=plan.territory_id, name=old.name, address=old.address)
    values: dict[str, object]
    if new is None:
        is_listed = same.exclude(IN_DICRIM).exclude(section__contribution__state__in=REMOVED_STATES).exists()
        values = {} if is_listed else {"is_open": False}
    else:
        values = {name: getattr(new, name) for name in SHELTER_FIELDS if getattr(new, name) != getattr(old, name)}
        values |= {"is_open": False} if old.is_open and not new.is_open else {}
    for copy in same.filter(IN_DICRIM):
        before = history.snapshot_entry(copy)
        for name, value in values.items():
            setattr(copy, name, value)
        if changed := history.diff_entry(copy, before):
            copy.version += 1
            copy.save()
            history.log_change(copy, user, EntryVerb.CHANGED, changed)
            actions.invalidate_pages(copy.section.plan)
