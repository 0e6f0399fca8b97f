"""What was checked is told to everybody, corrected, taken back, and ends."""

from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.watch import queries, rules
from boucle.during.watch.checking import locking
from boucle.during.watch.checking import rules as checking
from boucle.during.watch.checking.notices import personal
from boucle.during.watch.enums import Channel, Direction, Rung
from boucle.during.watch.log import lines
from boucle.during.watch.log.lines import LineDraft
from boucle.during.watch.models import Notice, Room, Signal
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle.enums import Origin, Reason, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import SYSTEM, By, NotPossible
from boucle.foundation.live import actions as live
from boucle.foundation.situations.models import Situation

DECIMALS = 3  # of a degree: a hundred metres, a street rather than a house


@transaction.atomic
def publish_notice(*, signal: Signal, user: User, content: dict[str, Any], role: str = "") -> Notice:
    """The notice of a signal, or its correction. `content`: `title`, `text`, `territory`, `address`, `lat`, `lon`,
    `topic`, `said`, `seen`, `since` and `until`.

    Raises NotPossible unless the signal was confirmed or denied, PermissionDenied for whoever may not publish."""
    locked = locking.lock_signal(signal, user)
    rules.check_tell(locked.room, user)
    if locked.rung not in checking.DECIDED:
        raise NotPossible(checking.say_unchecked())
    written = prepare_content(locked, content)
    former = find_current(locked)
    if former is not None:
        correct_notice(former, written, user)
        notice, said = former, _("Told to everybody, corrected: “%(title)s”.")
    else:
        notice, said = Notice.objects.get(pk=write_new(locked, written, user).pk), _("Told to everybody: “%(title)s”.")
    tell_room(locked.room, locked, said % {"title": written["title"]}, user, role)
    return notice


def prepare_content(signal: Signal, content: dict[str, Any]) -> dict[str, Any]:
    """What is said of a place is said of a street: no house number, no point of a house."""
    is_denial = signal.rung == Rung.DENIED
    written = {**content, "is_denial": is_denial, "signal": signal.pk}
    written["title"] = texts.clean_line(content.get("title", ""))
    written["said"] = texts.clean_line(content.get("said", "")) if is_denial else ""
    written["seen"] = texts.clean_line(content.get("seen", "")) if is_denial else ""
    written["text"] = texts.clean(content.get("text", ""))
    written["address"] = personal.drop_house(texts.clean_line(content.get("address", "")))
    written["lat"], written["lon"] = (round_degrees(content.get(name)) for name in ("lat", "lon"))
    if not written["title"]:
        raise NotPossible(_("Write what is true, in one sentence."))
    if is_denial and not written["said"]:
        raise NotPossible(_("Say what is told, and is not true."))
    return written


def round_degrees(degrees: float | None) -> float | None:
    return None if degrees is None else round(degrees, DECIMALS)


def find_current(signal: Signal) -> Notice | None:
    """The notice that is corrected when there is more to say: it is public, or only its time was over. One that was
    taken back stays so, and leads to the next."""
    notice = signal.notices.select_related("contribution__territory").order_by("-pk").first()
    if notice is None or notice.contribution.state == State.PUBLISHED:
        return notice
    last = notice.contribution.transitions.order_by("-number").first()
    is_over = notice.contribution.state == State.ARCHIVED and last is not None and last.reason == Reason.OUTDATED
    return notice if is_over else None


def write_new(signal: Signal, content: dict[str, Any], user: User) -> Contribution:
    situation = signal.room.situation
    made = lifecycle.propose(
        kind="notice",
        territory=situation.territory,
        situation=situation,
        content={"territory": situation.territory.code, **content},
        by=By(user=user),
        origin=Origin.STAFF,
    )
    return lifecycle.publish(contribution=made.contribution, by=By(user=user))


def correct_notice(notice: Notice, content: dict[str, Any], user: User) -> None:
    """Whoever may publish here corrects a colleague's notice as if they had written it."""
    row = notice.contribution
    if row.state == State.ARCHIVED:
        row = lifecycle.restore(contribution=row, by=By(user=user))
    row = lifecycle.revise(contribution=row, content=content, by=By(user=user, author_of=row.uid))
    if row.has_waiting_revision:
        lifecycle.publish(contribution=row, by=By(user=user))
    notice.refresh_from_db()


@transaction.atomic
def end_notice(*, notice: Notice, user: User, role: str = "") -> Notice:
    """It is over: the road is open again. Raises NotPossible for one that nobody reads any more."""
    assert notice.signal is not None, "a notice comes from a signal"
    locked = locking.lock_signal(notice.signal, user)
    rules.check_tell(locked.room, user)
    row = Contribution.objects.get(pk=notice.pk)
    if row.state != State.PUBLISHED:
        raise NotPossible(_("Nobody reads this any more: it is over, or was taken back."))
    correct_notice(notice, {"until": clock.now().isoformat()}, user)
    lifecycle.archive(contribution=row, by=By(user=user), reason=Reason.OUTDATED)
    tell_room(locked.room, locked, _("Told to everybody: it is over, “%(title)s”.") % {"title": row.title}, user, role)
    return notice


def take_back_notices(*, signal: Signal, user: User, role: str = "") -> int:
    """What the public reads about a signal is not sure any more; returns how many notices that was. In the transaction
    of whoever takes the decision back. Raises NotPossible for somebody who may not speak to the public."""
    public = Contribution.objects.filter(notice__signal=signal, state=State.PUBLISHED)
    rows = list(public.select_related("territory", "situation"))
    if rows and not rules.can_tell(signal.room, user):
        raise NotPossible(_("The public reads a notice about it: ask somebody who may publish to take it back."))
    for row in rows:
        lifecycle.archive(contribution=row, by=By(user=user), reason=Reason.UNVERIFIABLE)
        tell_room(signal.room, signal, _("Taken back in public: “%(title)s”.") % {"title": row.title}, user, role)
    return len(rows)


def end_past_notices() -> int:
    """Those whose time is over leave the lists; returns how many."""
    over = Contribution.objects.filter(kind="notice", state=State.PUBLISHED, notice__until__lte=clock.now())
    rows = list(over.select_related("territory", "situation").order_by("pk")[:200])
    for row in rows:
        lifecycle.archive(contribution=row, by=SYSTEM, reason=Reason.OUTDATED)
    return len(rows)


def archive_denials(*, situation: Situation) -> None:
    """When a situation closes. Nobody rechecks "the dam is holding" afterwards, so it must not stay public."""
    for row in Contribution.objects.filter(situation=situation, state=State.PUBLISHED, notice__is_denial=True):
        lifecycle.archive(contribution=row, by=SYSTEM, note=_("The situation is closed."))


def tell_room(room: Room, signal: Signal, text: str, user: User, role: str) -> None:
    """In the log as sent; of an exercise, nothing left."""
    direction = Direction.INSIDE if queries.is_exercise(room) else Direction.OUT
    draft = LineDraft(text, signal=signal, direction=direction, channel=Channel.WEB, recipient=_("everybody"))
    lines.write_line(room=room, draft=draft, user=user, role=role)
    live.tell_channel(room.channel, what="notice", id=signal.pk)
