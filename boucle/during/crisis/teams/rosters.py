"""What staff see of each team: its members, the latest SMS to each, and its open tasks."""

from dataclasses import dataclass

from boucle.during.crisis.models import Team, TeamMember
from boucle.during.crisis.teams import queries
from boucle.foundation.core import text
from boucle.foundation.messages.actions.notifier import list_mobiles
from boucle.foundation.situations.models import Situation
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.models import Task


@dataclass(frozen=True)
class Line:
    member: TeamMember
    can_be_texted: bool
    sms: OutgoingSms | None  # the latest about the team's streets, link or open tasks


@dataclass(frozen=True)
class Roster:
    team: Team
    lines: list[Line]
    tasks: list[Task]


def list_rosters(situation: Situation) -> list[Roster]:
    """A team whose link is disabled is listed only while it has members or open tasks."""
    members = list(TeamMember.objects.filter(team__situation=situation).select_related("contact"))
    mobiles = {each: list_mobiles(each.contact.phone, situation.territory) for each in members}
    numbers = [number for each in mobiles.values() for number in each]
    texts = OutgoingSms.objects.filter(number__in=numbers, created_at__gte=situation.activated_at).defer("text")
    tasks = list(tasks_queries.list_situation_tasks(situation).open())
    has_gateway = bool(numbers) and sms_queries.has_gateway()
    rosters = []
    for team in queries.select_teams(situation):
        own = [task for task in tasks if text.fold(task.role) == text.fold(team.name)]
        prefixes = (queries.build_sms_prefix(team), *(f"given:{task.uid}:" for task in own))
        latest = {sms.number: sms for sms in texts if sms.batch.startswith(prefixes)}
        lines = [
            Line(each, has_gateway and bool(mobiles[each]), next(filter(None, map(latest.get, mobiles[each])), None))
            for each in members
            if each.team_id == team.pk
        ]
        if team.link_key or lines or own:
            rosters.append(Roster(team, lines, own))
    return rosters


def find_roster(team: Team) -> Roster | None:
    return next((each for each in list_rosters(team.situation) if each.team == team), None)
