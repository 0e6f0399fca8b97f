"""A circle is opened and joined; its members ask one another, and the commune when nobody there can."""

import secrets

from django.db import IntegrityError, transaction
from django.utils.translation import gettext as _

from boucle.during.exchange.actions import flag_circle_note, forward_circle_reply
from boucle.during.exchange.models import Circle, CircleNote, Member
from boucle.foundation.core import clock, ids
from boucle.foundation.core import text as texts
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.territories.models import Territory

CODE_LENGTH = 6  # signs: a thousand million codes, so that nobody finds one by trying
MOST_MEMBERS, LONGEST_NOTE = 300, 1000


@transaction.atomic
def open_circle(*, territory: Territory, name: str, nickname: str) -> tuple[Circle, str]:
    """And the secret of whoever opened it, who may take notes out."""
    called = texts.clean_line(name)[:80]
    if not called:
        raise NotPossible(_("Say which building, street or village it is for."))
    code = "".join(secrets.choice(ids.ALPHABET) for _each in range(CODE_LENGTH))
    circle = Circle.objects.create(territory=territory, name=called, code=code, opened_at=clock.now())
    return circle, join_circle(circle=circle, nickname=nickname, keeps=True)


@transaction.atomic
def join_circle(*, circle: Circle, nickname: str, keeps: bool = False) -> str:
    """Gives the secret that their device keeps."""
    name = texts.clean_line(nickname)[:40]
    if not name:
        raise NotPossible(_("Choose a name that your neighbours know."))
    if circle.members.count() >= MOST_MEMBERS:
        raise NotPossible(_("This circle is full: open another one for your part of the street."))
    secret = ids.secret()
    try:
        with transaction.atomic():
            Member.objects.create(
                circle=circle,
                nickname=name,
                secret_hash=ids.digest(secret),
                keeps=keeps,
                is_pending=circle.needs_approval,
                joined_at=clock.now(),
            )
    except IntegrityError as taken:
        raise NotPossible(_("Somebody here has this nickname: choose another one.")) from taken
    return secret


@transaction.atomic
def write_note(*, member: Member, text: str, answers: CircleNote | None = None) -> CircleNote:
    words = texts.clean(text)
    is_alarming = bool(words) and detector.may_be_in_danger(words)
    if not words or (len(words) > LONGEST_NOTE and not is_alarming):
        raise NotPossible(_("Write up to %(most)d signs.") % {"most": LONGEST_NOTE})
    note = CircleNote.objects.create(
        circle=member.circle, member=member, text=words[:LONGEST_NOTE], answers=answers, at=clock.now()
    )
    if is_alarming:
        flag_circle_note(note=note)
    elif answers is not None:
        forward_circle_reply(note=note)
    return note


def settle_note(*, note: CircleNote, member: Member) -> None:
    """Whoever asked has what they need; whoever opened the circle may take out what does not belong there."""
    if note.member_id == member.pk:
        note.is_settled = True
        note.save(update_fields=["is_settled"])
    elif member.keeps:
        note.delete()
    else:
        raise NotPossible(_("Only whoever wrote it, or opened the circle, can do that."))


@transaction.atomic
def leave_circle(*, member: Member) -> None:
    """With everything that they wrote. The longest-standing member takes over from a keeper."""
    circle = member.circle
    member.delete()
    successor = circle.members.order_by("-keeps", "is_pending", "pk").first()
    if successor is None:
        Circle.objects.filter(pk=circle.pk).delete()
    elif not successor.keeps:
        Member.objects.filter(pk=successor.pk).update(keeps=True, is_pending=False)


@transaction.atomic
def remove_member(*, member: Member, by: Member) -> None:
    """They still know the code, so newcomers need approval from now on."""
    _check_keeper(member, by)
    Circle.objects.filter(pk=member.circle_id).update(needs_approval=True)
    member.delete()


def approve_member(*, member: Member, by: Member) -> None:
    _check_keeper(member, by)
    Member.objects.filter(pk=member.pk, is_pending=True).update(is_pending=False, joined_at=clock.now())


def _check_keeper(member: Member, by: Member) -> None:
    if not by.keeps or by.circle_id != member.circle_id or by == member:
        raise NotPossible(_("Only the person in charge of the circle can do that."))
