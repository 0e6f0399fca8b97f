"""The ladder: reported, being checked, confirmed or denied; and back, when that was wrong.

Each move is a row of `Check` and a line of the log. Whoever moves a signal holds its room first, then the signal.
"""

from collections.abc import Collection
from dataclasses import dataclass

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.watch import actions
from boucle.during.watch.checking import locking, telling
from boucle.during.watch.checking import rules as checking
from boucle.during.watch.checking.notices import actions as notices
from boucle.during.watch.enums import HELD_FOR, FirstHand, Origin, Rung
from boucle.during.watch.log import lines
from boucle.during.watch.log.lines import LineDraft
from boucle.during.watch.models import Check, Room, Signal
from boucle.during.watch.signals import attention, voices
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.live import actions as live

LONGEST_NOTE = 1000


@dataclass(frozen=True)
class Evidence:
    """What a decision rests on: ids of messages, somebody who knows it at first hand, how that is known."""

    messages: Collection[int] = ()
    first_hand: FirstHand | str = ""
    note: str = ""

    @property
    def words(self) -> str:
        """`A team on the spot saw it: patrol 2, at the bridge`."""
        note = texts.clean_line(self.note)
        if self.first_hand:
            note = _("%(who)s: %(words)s") % {"who": FirstHand(self.first_hand).label, "words": note}
        return note[:LONGEST_NOTE]


@transaction.atomic
def take_signal(*, signal: Signal, user: User, role: str = "", is_taking_over: bool = False) -> Signal:
    """Says that somebody checks it, for `HELD_FOR`; by the same person again, the time begins anew.

    Raises NotPossible while somebody else does, unless it is said that they are relieved."""
    locked = locking.lock_signal(signal, user)
    checking.check_undecided(locked)
    if not is_taking_over:
        checking.check_free(locked, user)
    attention.mark_read(locked)
    was_mine = checking.is_held(locked) and locked.holder_id == user.pk
    former = checking.name_holder(locked) if checking.is_held(locked) and not was_mine else ""
    locked.holder, locked.held_until = user, clock.now() + HELD_FOR
    if was_mine:
        locked.save(update_fields=["held_until"])
        live.tell_channel(locked.room.channel, what="signal", id=locked.pk)
        return locked
    note = _("Takes over from %(name)s.") % {"name": former} if former else ""
    move_signal(locked, Rung.CHECKING, user=user, role=role, note=note)
    return locked


@transaction.atomic
def let_go(*, signal: Signal, user: User, role: str = "") -> Signal:
    """Nobody checks it any more. Somebody else's claim stays as it is."""
    locked = locking.lock_signal(signal, user)
    if locked.rung == Rung.CHECKING and locked.holder_id == user.pk:
        locked.holder = locked.held_until = None
        move_signal(locked, Rung.REPORTED, user=user, role=role)
    return locked


@transaction.atomic
def confirm_signal(
    *, signal: Signal, user: User, evidence: Evidence, role: str = "", answer: str = "", seen: int | None = None
) -> Signal:
    """It is true. `answer`: a sentence for those who reported it. `seen`: the last check that the form showed.

    Raises NotPossible with what is missing: two voices that do not copy one another, or one who knows at first hand."""
    return decide_signal(signal, Rung.CONFIRMED, user, evidence, role=role, answer=answer, seen=seen)


@transaction.atomic
def deny_signal(
    *, signal: Signal, user: User, evidence: Evidence, role: str = "", answer: str = "", seen: int | None = None
) -> Signal:
    """It is false. Raises NotPossible unless it is said how that is known."""
    return decide_signal(signal, Rung.DENIED, user, evidence, role=role, answer=answer, seen=seen)


def decide_signal(
    signal: Signal, rung: Rung, user: User, evidence: Evidence, *, role: str, answer: str, seen: int | None
) -> Signal:
    locked = locking.lock_signal(signal, user)
    last = locked.checks.order_by("-id").first()
    if locked.rung == rung and last is not None and last.by_id == user.pk:
        return locked  # the same form, sent twice
    checking.check_undecided(locked)
    checking.check_free(locked, user)
    if seen is not None and seen != (last.pk if last else 0):
        raise NotPossible(
            _("Somebody moved this signal since you opened the page. What you wrote is still there: read what changed.")
        )
    own = dict(locked.messages.filter(pk__in=evidence.messages).values_list("pk", "origin"))
    check_evidence(locked, rung, evidence, own)
    if rung == Rung.DENIED:
        attention.check_all_seen(locked)
    elif locked.notices.filter(is_denial=True).exists():  # it was denied, then reopened by new information
        notices.take_back_notices(signal=locked, user=user, role=role)
    attention.mark_read(locked)
    locked.holder = locked.held_until = None
    move_signal(locked, rung, user=user, role=role, note=evidence.words, messages=sorted(own))
    telling.tell_reporters(signal=locked, answer=answer)
    return locked


def check_evidence(signal: Signal, rung: Rung, evidence: Evidence, own: dict[int, str]) -> None:
    if (evidence.first_hand or rung == Rung.DENIED) and not texts.clean_line(evidence.note):
        raise NotPossible(_("Say how it is known: who saw it or says so, and when."))
    if rung == Rung.CONFIRMED:
        voices.mark_copies(signal.messages.filter(pk__in=own))
        has_witness = bool(evidence.first_hand) or Origin.FIELD in own.values()
        checking.check_confirmed(signal, own, has_witness=has_witness)


@transaction.atomic
def take_back(*, signal: Signal, user: User, reason: str, role: str = "") -> Signal:
    """What was decided was wrong, or is not sure any more: it is checked again, by whoever says so.

    Raises NotPossible without a reason, and where nothing was decided."""
    locked = locking.lock_signal(signal, user)
    if locked.rung not in checking.DECIDED:
        raise NotPossible(_("Nothing was decided about this signal: there is nothing to take back."))
    why = texts.clean_line(reason)[:LONGEST_NOTE]
    if not why:
        raise NotPossible(_("Say why it is taken back."))
    locked.holder, locked.held_until = user, clock.now() + HELD_FOR
    move_signal(locked, Rung.CHECKING, user=user, role=role, note=why)
    notices.take_back_notices(signal=locked, user=user, role=role)
    return locked


def free_forgotten() -> int:
    """Claims whose time is over end, each in a short transaction; returns how many."""
    late = Signal.objects.filter(rung=Rung.CHECKING, held_until__lte=clock.now(), merged_into=None)
    return sum(free_signal(pk, room_id) for pk, room_id in late.order_by("pk").values_list("pk", "room_id")[:200])


@transaction.atomic
def free_signal(pk: int, room_id: int) -> bool:
    """False when somebody was faster."""
    room = actions.lock_room(Room(pk=room_id))
    locked = Signal.objects.select_for_update(of=("self",)).select_related("holder").get(pk=pk)
    locked.room = room
    if locked.rung != Rung.CHECKING or checking.is_held(locked):
        return False
    note = _("%(name)s did not end the check in time.") % {"name": checking.name_holder(locked)}
    locked.holder = locked.held_until = None
    move_signal(locked, Rung.REPORTED, user=None, note=note)
    return True


def move_signal(
    signal: Signal, rung: Rung, *, user: User | None, role: str = "", note: str = "", messages: Collection[int] = ()
) -> Check:
    """Writes it on the ladder, in the history and in the log, and tells the open pages."""
    check = Check.objects.create(
        signal=signal,
        source=signal.rung,
        target=rung,
        note=note,
        messages=list(messages),
        at=clock.now(),
        by=user,
        role=role,
    )
    signal.rung = rung
    signal.save(update_fields=["rung", "holder", "held_until"])
    said = {
        Rung.REPORTED: _("Nobody checks it any more: “%(title)s”."),
        Rung.CHECKING: _("Is being checked: “%(title)s”."),
        Rung.CONFIRMED: _("Confirmed: “%(title)s”."),
        Rung.DENIED: _("Denied: “%(title)s”."),
    }[rung]
    text = f"{said % {'title': signal.title}} {note}".strip()
    lines.write_line(room=signal.room, draft=LineDraft(text, signal=signal), user=user, role=role)
    live.tell_channel(signal.room.channel, what="signal", id=signal.pk)
    return check
