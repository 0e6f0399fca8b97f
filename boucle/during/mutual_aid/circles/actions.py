"""Create, join and leave circles (private groups of neighbours); post notes and manage members.

`Member.keeps` is true for the circle's moderator.
"""

import secrets

from django.db import IntegrityError, transaction
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.actions import flag_circle_note, forward_circle_reply
from boucle.during.mutual_aid.models import Circle, CircleNote, Member
from boucle.foundation.core import clock, ids
from boucle.foundation.core import text as core_text
from boucle.foundation.core.columns import fit
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.personal_data.actions import columns, endings
from boucle.foundation.territories.models import Territory

CODE_LENGTH = 6  # characters: a billion codes, too many to guess
MAX_MEMBERS, MAX_NOTE_LENGTH = 300, 1000


@transaction.atomic
def create_circle(*, territory: Territory, name: str, nickname: str) -> tuple[Circle, str]:
    """Create a circle whose moderator is its creator. Return the circle and the creator's member secret."""
    clean_name = fit(Circle, "name", core_text.clean_line(name))
    if not clean_name:
        raise NotAllowedError(_("Enter the building, street or village."))
    code = "".join(secrets.choice(ids.ALPHABET) for _each in range(CODE_LENGTH))
    circle = Circle.objects.create(territory=territory, name=clean_name, code=code, opened_at=clock.now())
    return circle, join_circle(circle=circle, nickname=nickname, is_moderator=True)


@transaction.atomic
def join_circle(*, circle: Circle, nickname: str, is_moderator: bool = False) -> str:
    """Add a member and return the secret to store on their device."""
    name = fit(Member, "nickname", core_text.clean_line(nickname))
    if not name:
        raise NotAllowedError(_("Choose a name that your neighbours know."))
    if circle.members.count() >= MAX_MEMBERS:
        raise NotAllowedError(_("This circle is full: open another one for your part of the street."))
    secret = ids.generate_secret()
    try:
        with transaction.atomic():
            Member.objects.create(
                circle=circle,
                nickname=name,
                secret_hash=ids.hash_secret(secret),
                keeps=is_moderator,
                is_pending=circle.needs_approval,
                joined_at=clock.now(),
            )
    except IntegrityError as error:
        raise NotAllowedError(_("Somebody here has this nickname: choose another one.")) from error
    return secret


@transaction.atomic
def post_note(
    *, member: Member, text: str, answers: CircleNote | None = None, declares_danger: bool = False
) -> CircleNote:
    """Post a note, or a reply to the note `answers`. A note that suggests danger is also copied to staff."""
    cleaned = core_text.clean(text)
    is_alarming = bool(cleaned) and (declares_danger or detector.may_be_in_danger(cleaned))
    if not cleaned or (len(cleaned) > MAX_NOTE_LENGTH and not is_alarming):
        raise NotAllowedError(_("Write up to %(most)d characters.") % {"most": MAX_NOTE_LENGTH})
    note = CircleNote.objects.create(
        circle=member.circle, member=member, text=cleaned[:MAX_NOTE_LENGTH], answers=answers, at=clock.now()
    )
    if is_alarming:
        flag_circle_note(note=note)
    elif answers is not None:
        forward_circle_reply(note=note)
    return note


def resolve_or_delete_note(*, note: CircleNote, member: Member) -> None:
    """Mark a note as settled if the member wrote it, or delete it if the member is the circle's moderator."""
    if note.member_id == member.pk:
        note.is_settled = True
        note.save(update_fields=["is_settled"])
    elif member.keeps:
        note.delete()
    else:
        raise NotAllowedError(_("Only the message’s author or the person in charge of the circle can do that."))


@transaction.atomic
def leave_circle(*, member: Member) -> None:
    """Delete the member and their notes. If they moderated the circle, the longest-standing member takes over."""
    circle = member.circle
    endings.record_rows("circle", member)
    member.delete()
    successor = circle.members.order_by("-keeps", "is_pending", "pk").first()
    if successor is None:
        Circle.objects.filter(pk=circle.pk).delete()
    elif not successor.keeps:
        Member.objects.filter(pk=successor.pk).update(keeps=True, is_pending=False)


@transaction.atomic
def remove_member(*, member: Member, by: Member) -> None:
    """Remove a member. Joining the circle then needs approval, because the removed member still knows the code."""
    _check_moderator(member, by)
    columns.overwrite(member.circle, needs_approval=True)
    leave_circle(member=member)


def approve_member(*, member: Member, by: Member) -> None:
    _check_moderator(member, by)
    Member.objects.filter(pk=member.pk, is_pending=True).update(is_pending=False, joined_at=clock.now())


def _check_moderator(member: Member, by: Member) -> None:
    if not by.keeps or by.circle_id != member.circle_id or by == member:
        raise NotAllowedError(_("Only the person in charge of the circle can do that."))
