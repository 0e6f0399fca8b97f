"""Correct, on the site, what each side did rightly alone but is wrong once their rows are together."""

from datetime import datetime

from django.db.models import F, Q
from django.utils.translation import gettext as _

from boucle.during.cases.models import DOOR_FIELDS, Case
from boucle.during.cases.queries import IS_ADDRESS
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Commitment, Stay, Team, TeamMember, Zone
from boucle.during.crisis.orders.actions import roll
from boucle.during.crisis.orders.addresses import Doors, select_evacuated_zones
from boucle.during.crisis.people.actions import stays as stays_actions
from boucle.during.crisis.shelters.actions import identity
from boucle.during.crisis.teams.actions import teams
from boucle.during.crisis.workspace.actions.merge import move_late_rows
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks.models import Task
from boucle.standby.journals.actions.rows import Merge
from boucle.standby.journals.changes import Change


def reconcile(merge: Merge, apart_since: datetime | None = None) -> None:
    _replace_added_teams()
    move_late_rows()
    _merge_teams(merge)
    _assign_doors(merge)
    stays = [pk for label, pk in merge.contested if label == "watch.Household"]
    for stay in Stay.objects.filter(pk__in=stays).exclude(name="").select_related("shelter__room__situation"):
        stays_actions.record_stays(situation=stay.shelter.room.situation, stays=[stay])
    _apply_orders(merge)
    if apart_since:
        arrivals = {each.pk for each in merge.applied if each.model is Stay and each.old is None}
        identity.merge_stays_made_apart(stay_ids=arrivals, since=apart_since)
        _keep_crossed_releases(merge, apart_since)


def _replace_added_teams() -> None:
    """A link cannot hold the negative ids of `former_rows.add_teams`."""
    placeholders = list(Team.objects.filter(pk__lt=0))
    Team.objects.filter(pk__lt=0).update(name="")  # so that none is found in the place of a real team
    for added in placeholders:
        added.members.update(team=teams.get_or_create_team(situation=added.situation, name=added.name))
        added.delete()


def _merge_teams(merge: Merge) -> None:
    """Each side may have created a team of one name, or given it a task while the other gave it a member."""
    if any(each.model in (Team, TeamMember, Task) for each in merge.applied):
        for situation in Situation.objects.running().filter(pk__in=Team.objects.values("situation")):
            teams.merge_namesakes(situation=situation)


def _assign_doors(merge: Merge) -> None:
    """Columns merge one by one, so a household could have one side's street and the other's number or address."""
    ids = [pk for label, pk in merge.contested if label == "cases.Case"]
    ids += [each.pk for each in merge.applied if each.model is Case and each.old and _gives_address(each)]
    # A linked row that has another address may have lent its door.
    lenders = Case.objects.filter(merged_into__in=ids).exclude(address="").exclude(address=F("merged_into__address"))
    cases = Case.objects.filter(pk__in=ids).exclude(IS_ADDRESS | Q(street="") | Q(pk__in=lenders.values("merged_into")))
    for situation in Situation.objects.filter(pk__in=cases.values("situation")):
        doors = Doors(situation)
        for case in cases.filter(situation=situation):
            if case.location.house_key or case.door:
                doors.assign(case)
                case.save(update_fields=DOOR_FIELDS)


def _apply_orders(merge: Merge) -> None:
    """One side may have evacuated a street while the other heard of somebody who lives there."""
    if any(each.model is Zone or _gives_address(each) for each in merge.applied):
        for situation in Situation.objects.running():
            for zone in select_evacuated_zones(situation):
                roll.order_newcomers(zone=zone)


def _gives_address(change: Change) -> bool:
    return change.row.get("address_parts") != (change.old or {}).get("address_parts")


def _keep_crossed_releases(merge: Merge, apart_since: datetime) -> None:
    """If equipment was committed twice and each side released a different commitment, both believe it in use."""
    changed = [each for each in merge.applied if each.model is Commitment]
    ids = [each.pk for each in changed if each.old and not each.old["released_at"] and each.key not in merge.contested]
    on_site = Commitment.objects.filter(since__lte=apart_since, released_at__gt=apart_since)
    for released in Commitment.objects.filter(pk__in=ids).exclude(released_at=None).select_related("resource"):
        resource = released.resource
        is_same = Q(resource=resource)
        if resource.means_id or resource.reserve_id:
            is_same |= Q(
                **{f"resource__{name}": getattr(resource, name) for name in ("room_id", "means_id", "reserve_id")}
            )
        others = list(on_site.filter(is_same).exclude(pk__in=[each.pk for each in changed]))
        if others and resource.quantity and sum(each.quantity for each in (released, *others)) > resource.quantity:
            Commitment.objects.filter(pk__in=[each.pk for each in (released, *others)]).update(released_at=None)
            text = _("%(name)s: each side released the commitment that the other kept. Both stand until you choose.")
            draft = entries.EntryDraft(text % {"name": resource.name}, is_follow_up=True)
            entries.create_entry(room=released.room, draft=draft)
