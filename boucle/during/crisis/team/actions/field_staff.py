"""Let field workers without an account join a crisis team through a secret link."""

from datetime import timedelta
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import FieldMember, Room
from boucle.during.crisis.team import queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids, text
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.rules import NotAllowedError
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
    if Room.objects.filter(pk=room.pk).exclude(join_key="").update(join_key=""):
        draft = entries.build_internal_draft(_("Link for field staff disabled."), is_follow_up=True)
        entries.create_entry(room=room, draft=draft, user=user)


@transaction.atomic
def join(*, room: Room, name: str, phone: str, role: str, form_key: UUID) -> FieldMember:
    """Add a field worker to a role and assign them its open tasks. Idempotent on `form_key`."""
    locked = actions.lock_room(room)
    if replay := locked.field_members.filter(form_key=form_key).first():
        return replay
    if locked.field_members.count() >= MAX_MEMBERS:
        raise NotAllowedError(_("Too many people have joined: call the crisis team."))
    role = next((known for known in queries.list_roles(locked) if text.fold(known) == text.fold(role)), role)
    contact = lifecycle_actions.save_contact(
        contribution=None, purpose=Purpose.DIRECTORY, details=lifecycle_actions.ContactDetails(name=name, phone=phone)
    )
    assert contact is not None, "the form requires a name"
    contact.keep_until = max(locked.situation.end_review_on, clock.today()) + CONTACT_RETENTION
    contact.save(update_fields=["keep_until"])
    member = FieldMember.objects.create(
        room=locked, contact=contact, role=role, joined_at=clock.now(), form_key=form_key
    )
    tasks = [task for task in locked.situation.tasks.open() if text.fold(task.role) == text.fold(role)]
    tasks_actions.assign_to_contact(tasks=tasks, contact=contact)
    entries.create_entry(
        room=locked, draft=entries.build_internal_draft(_("One person joined the team “%(role)s”.") % {"role": role})
    )
    return member


@transaction.atomic
def remove_member(*, member: FieldMember, user: User) -> None:
    """Remove a field worker by deleting their contact details, which also disables their private tasks page."""
    rules.check_publish(member.room, user)
    draft = entries.build_internal_draft(
        _("One person left the team “%(role)s”.") % {"role": member.role}, is_follow_up=True
    )
    entries.create_entry(room=member.room, draft=draft, user=user)
    member.contact.delete()
