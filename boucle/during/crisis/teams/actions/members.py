"""Let field workers without an account join a team through a secret link."""

from datetime import timedelta
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Room, TeamMember
from boucle.during.crisis.teams import queries
from boucle.during.crisis.teams.actions import teams
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys, ids
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.tasks import actions as tasks_actions

CONTACT_RETENTION = timedelta(days=90)
MAX_MEMBERS = 1000


@transaction.atomic
def open_link(*, room: Room, user: User, phone: str) -> None:
    """Create the field staff's join link if there is none, and save the phone number that they should call."""
    rules.check_publish(room, user)
    locked = actions.lock_room(room)
    if not locked.join_key:
        entries.create_entry(
            room=locked, draft=entries.build_internal_draft(_("Link for field staff created.")), user=user
        )
    Room.objects.filter(pk=room.pk).update(join_key=locked.join_key or ids.generate_secret(), field_phone=phone)


@transaction.atomic
def close_link(*, room: Room, user: User) -> None:
    """Disable the link. People who have already joined keep their page."""
    rules.check_publish(room, user)
    if columns.overwrite(Room.objects.filter(pk=room.pk).exclude(join_key=""), join_key=""):
        draft = entries.build_internal_draft(_("Link for field staff disabled."), is_follow_up=True)
        entries.create_entry(room=room, draft=draft, user=user)


@transaction.atomic
def join(*, room: Room, name: str, phone: str, role: str, form_key: UUID) -> TeamMember:
    """Add a field worker to the team named `role`, and assign them its open tasks. Idempotent on `form_key`."""
    locked = actions.lock_room(room)
    members = TeamMember.objects.filter(team__situation=locked.situation)
    if replay := form_keys.find_replay(TeamMember, form_key, team__situation=locked.situation):
        return replay
    if members.count() >= MAX_MEMBERS:
        raise NotAllowedError(_("Too many people have joined: call the crisis team."))
    team = teams.get_or_create_team(situation=locked.situation, name=queries.match_role(locked, role))
    contact = lifecycle_actions.save_contact(
        contribution=None, purpose=Purpose.DIRECTORY, details=lifecycle_actions.ContactDetails(name=name, phone=phone)
    )
    assert contact is not None, "the form requires a name"
    contact.keep_until = max(locked.situation.end_review_on, clock.today()) + CONTACT_RETENTION
    contact.save(update_fields=["keep_until"])
    member = team.members.create(contact=contact, joined_at=clock.now(), form_key=form_key)
    tasks_actions.assign_to_contact(tasks=list(queries.select_team_tasks(team).open()), contact=contact)
    text = _("One person joined the team “%(role)s”.") % {"role": team.name}
    entries.create_entry(room=locked, draft=entries.build_internal_draft(text))
    return member


@transaction.atomic
def remove_member(*, member: TeamMember, user: User) -> None:
    """Delete a member's contact details, and replace the team's link, which they know."""
    room = member.team.situation.room
    rules.check_publish(room, user)
    text = _("One person left the team “%(role)s”.") % {"role": member.team.name}
    entries.create_entry(room=room, draft=entries.build_internal_draft(text, is_follow_up=True), user=user)
    member.contact.delete()
    if member.team.link_key:
        teams.replace_link(team=member.team, user=user)
