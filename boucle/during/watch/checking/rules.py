"""What may be said of a signal, by whom, and what is missing."""

from collections.abc import Collection, Iterator

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.during.watch.checking import engine
from boucle.during.watch.enums import Rung
from boucle.during.watch.models import Message, Signal
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotPossible

ENOUGH = 2  # voices that do not copy one another
DECIDED = (Rung.CONFIRMED, Rung.DENIED)


def is_held(signal: Signal) -> bool:
    """Somebody says that they check it, and their time is not over."""
    return signal.holder_id is not None and signal.held_until is not None and signal.held_until > clock.now()


def say_held(signal: Signal) -> str:
    assert signal.held_until is not None, "the database refuses a claim without an end"
    return _("%(name)s is checking this until %(time)s.") % {
        "name": name_holder(signal),
        "time": f"{timezone.localtime(signal.held_until):%H:%M}",
    }


def name_holder(signal: Signal) -> str:
    return (signal.holder.name if signal.holder else "") or _("A colleague")


def check_free(signal: Signal, user: User) -> None:
    """Raises NotPossible while somebody else checks it."""
    if is_held(signal) and signal.holder_id != user.pk:
        raise NotPossible(_("%(held)s Take over from them first, if you know more.") % {"held": say_held(signal)})


def check_alive(signal: Signal) -> None:
    """Raises NotPossible for one that was joined to another. Closing a situation leaves its signals open."""
    if signal.merged_into_id is not None:
        raise NotPossible(_("This signal was joined to another one: open that one."))


def check_undecided(signal: Signal) -> None:
    if signal.rung in DECIDED:
        raise NotPossible(
            _("This signal is %(rung)s. If that was wrong, take the decision back first, and say why.")
            % {"rung": signal.get_rung_display()}
        )


def say_unchecked() -> str:
    return _("Only what was checked becomes public: confirm or deny the signal first.")


def find_voices(signal: Signal) -> dict[int, int]:
    """The voice of each message, see `engine`. Articles of one feed are one voice."""
    return engine.group_voices(said for _signal, said in read_said(signal.messages.all()))


def read_said(messages: QuerySet[Message]) -> Iterator[tuple[int, engine.Said]]:
    """Each with the number of its signal, in the order in which they came."""
    rows = messages.order_by("id").values_list("signal_id", "id", "author", "copies_id", "source_id")
    for signal, id_, author, copies, source in rows.iterator():
        yield signal, engine.Said(id_, author or (f"source {source}" if source else ""), copies)


def say_missing(voices: int, *, has_witness: bool) -> str:
    """What is missing to confirm, as a sentence; empty when nothing is. `has_witness`: somebody knows at first hand."""
    if has_witness or voices >= ENOUGH:
        return ""
    if voices == 1:
        return _(
            "One voice is missing. These messages come from one source, or copy one another: tick one from somewhere"
            " else, or say who knows it at first hand."
        )
    return _("Tick two messages that do not copy one another, or say who knows it at first hand.")


def check_confirmed(signal: Signal, messages: Collection[int], *, has_witness: bool) -> None:
    """Raises NotPossible with what is missing."""
    missing = say_missing(engine.count_voices(find_voices(signal), messages), has_witness=has_witness)
    if missing:
        raise NotPossible(missing)
