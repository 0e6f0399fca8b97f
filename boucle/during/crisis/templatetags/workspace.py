"""Template tags that show parts of the crisis workspace on the pages of other apps."""

from typing import Any

from django import template
from django.forms import BaseForm
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis import actions
from boucle.during.crisis.alerts import approvers
from boucle.during.crisis.models import PublicAlert, Room
from boucle.during.crisis.teams import queries as teams_queries
from boucle.during.crisis.teams.forms import TaskForm
from boucle.during.crisis.workspace import queries as workspace_queries
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import User
from boucle.foundation.core import phones
from boucle.foundation.core.shortcuts import build_shared_url
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.models import Situation
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory

register = template.Library()
MAX_LISTS = 15  # a device keeps 60 private pages


@register.inclusion_tag("crisis/team/new_task.html")
def new_task_form(situation: Situation, form: BaseForm | None) -> dict[str, Any]:
    roles = teams_queries.list_roles(actions.get_or_create_room(situation))
    return {"situation": situation, "form": form or TaskForm(), "roles": roles}


@register.inclusion_tag("crisis/team/tasks_to_confirm.html", takes_context=True)
def tasks_to_confirm(context: template.Context, situation: Situation) -> dict[str, Any]:
    return {"tasks": situation.tasks.open().exclude(evidence=""), "here": context["request"].get_full_path()}


@register.inclusion_tag("crisis/shelters/links.html", takes_context=True)
def shelter_links(context: template.Context, room: Room) -> dict[str, Any]:
    """Show each open shelter's check-in link, or the button that creates it. For members who may publish."""
    return {"shelters": room.shelters.filter(closed_at=None), "origin": build_shared_url(context["request"], "/")[:-1]}


@register.simple_tag
def list_register_urls(room: Room) -> str:
    """Return the URLs of a crisis's registers, for `save_offline`."""
    ids = room.shelters.filter(closed_at=None).values_list("pk", flat=True)[:MAX_LISTS]
    return " ".join(reverse("crisis:shelter", args=[room.pk, pk]) for pk in ids)


@register.inclusion_tag("crisis/workspace/start_buttons.html")
def start_buttons(user: User) -> dict[str, Any]:
    return {"territories": _list_coordinated(user)}


@register.inclusion_tag("crisis/workspace/home_buttons.html")
def home_buttons(user: User) -> dict[str, Any]:
    """Open the crisis under way, or else start one."""
    return {"territories": _list_coordinated(user), "crisis": workspace_queries.find_own_crisis(user)}


@register.inclusion_tag("crisis/team/task_messages.html")
def signal_messages(task: Task) -> dict[str, list[str]]:
    return {"texts": teams_queries.list_task_messages(task) if task.situation_id and task.is_open else []}


@register.simple_tag
def list_field_deliveries(task: Task, reader: User) -> list[tuple[Contact, OutgoingSms | None]]:
    """Return (contact, latest SMS about the task) for each assignee who has no email.

    Also log that `reader` saw these contact details.
    """
    contacts = list(Contact.objects.filter(entrusted__task=task, email=""))
    if not contacts:
        return []
    lifecycle_actions.log_contact_access(contacts=contacts, reader=reader)
    sent = {
        sms.number: sms for sms in OutgoingSms.objects.filter(batch__startswith=f"given:{task.uid}:").order_by("pk")
    }
    return [(each, sent.get(phones.find_mobile(each.phone, task.territory.country))) for each in contacts]


@register.simple_tag
def last_override_reason(room: Room, user: User) -> str:
    """Return the reason to prefill when a user approves their own alert.

    Reuse the last reason that the user gave in this crisis. If there is none, return "No other member can approve" when
    the user is the only approver, and "" otherwise.
    """
    alerts = PublicAlert.objects.filter(room=room, approved_by=user).exclude(override_reason="").order_by("-sent_at")
    last = alerts.values_list("override_reason", flat=True).first()
    return last or ("" if approvers.select_approvers(room, user.pk).exists() else _("No other member can approve"))


def _list_coordinated(user: User) -> list[Territory]:
    scopes = accounts_queries.list_scopes(user).filter(post=Post.COORDINATOR)
    return list(dict.fromkeys(scope.territory for scope in scopes))
