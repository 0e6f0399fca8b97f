"""What a group does about an emergency that a commune left unanswered, and what it tells a commune without a room."""

from typing import Any

from django.db import transaction
from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis import actions
from boucle.during.crisis.enums import Direction
from boucle.during.crisis.group.escalated import Escalated
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Message, Signal
from boucle.during.crisis.models.transfers import Item
from boucle.during.crisis.transfers import queries as transfers_queries
from boucle.during.mutual_aid.matching.identity import find_author_contact
from boucle.during.mutual_aid.models import Need
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import User
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

MAX_CALLERS = 5


@transaction.atomic
def read_callers(*, escalated: Escalated, user: User) -> list[Contact]:
    """Return who raised the alarm. The holder's log says, once, that the member read it."""
    record = escalated.find_record()
    contacts = _list_callers(escalated, record)
    lifecycle_actions.log_contact_access(contacts=contacts, reader=user)
    situation = Situation.objects.running().filter(pk=escalated.item.situation_id or 0).first()
    if situation is not None:
        with site_language():
            reference = transfers_queries.describe(record).reference if record else escalated.label
            text = _("%(item)s: left unanswered, and read by the group of communes.") % {"item": reference}
            if escalated.is_held_by_group:
                text = _("%(item)s: read by %(commune)s.") % {"item": reference, "commune": escalated.commune.name}
        room = actions.get_or_create_room(situation)
        if not room.entries.filter(text=text, sender=str(user)).exists():
            entries.create_entry(
                room=room, draft=entries.EntryDraft(text, sender=str(user), direction=Direction.IN, is_follow_up=True)
            )
    return contacts


def _list_callers(escalated: Escalated, record: Item | None) -> list[Contact]:
    if isinstance(record, Need):
        return list(filter(None, [find_author_contact(record.contribution)]))
    if not isinstance(record, Signal):
        return []
    messages = escalated.select_messages(record).select_related("contact", "contribution").defer("photo")[:MAX_CALLERS]
    return list(dict.fromkeys(filter(None, map(_find_caller, messages))))


def _find_caller(message: Message) -> Contact | None:
    return find_author_contact(message.contribution) if message.contribution else message.contact


def notify_commune(*, item: Item, place: Territory | None, **kwargs: Any) -> None:
    """Tell a commune without a room, once, that its group got an emergency. This receives `others_concerned`."""
    if place is None or place.level != Level.COMMUNE:
        return
    held = transfers_queries.describe(item)
    if not held.is_urgent or held.situation is None or held.territory.level == Level.COMMUNE:
        return
    if Situation.objects.running().public().filter(territory=place).exists():
        return
    own = accounts_queries.list_responsible(place.pk, Q(post=Post.COORDINATOR, territory=place))
    with site_language():
        values = {"commune": place.name, "group": held.territory.name}
        messages_actions.notify(
            to=[user for rank in own for user in rank],
            key=f"held:{held.situation.pk}:{place.pk}",
            territory=place,
            text=_("%(commune)s: an emergency was reported to %(group)s. Start your own crisis to take it on.")
            % values,
            path=reverse("crisis:escalated"),
            email=messages_actions.Email(_("An emergency in %(commune)s") % values),
            is_urgent=True,
        )
