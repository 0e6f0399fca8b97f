"""Tell the member who gave a task or streets whether anybody could be notified. A message is only ever queued."""

from django.contrib import messages
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.during.crisis.models import Team
from boucle.during.crisis.teams import queries
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.actions.notifier import list_mobiles
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory


def flash_task_reach(request: HttpRequest, task: Task) -> None:
    _flash_reach(request, task.role, list(Contact.objects.filter(entrusted__task=task)), task.territory)


def flash_team_reach(request: HttpRequest, team: Team) -> None:
    _flash_reach(request, team.name, list(queries.select_contacts(team)), team.situation.territory)


def _flash_reach(request: HttpRequest, name: str, contacts: list[Contact], territory: Territory) -> None:
    has_gateway = sms_queries.has_gateway()
    count = sum(bool(each.email or (has_gateway and list_mobiles(each.phone, territory))) for each in contacts)
    if not count:
        text = _("%(team)s: nobody could be texted. Call them, or hand them their link from the page “Teams”.")
        messages.warning(request, text % {"team": name})
        return
    text = ngettext(
        "%(team)s: a message is queued for %(count)d person.",
        "%(team)s: a message is queued for %(count)d people.",
        count,
    )
    messages.info(request, text % {"team": name, "count": count})
