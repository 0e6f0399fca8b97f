"""The open items of signals (groups of messages about one event)."""

from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.cases.enums import CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import EMERGENCY_SERVICES, MessageCategory, Origin, Urgency, VerificationLevel
from boucle.during.crisis.models import LogEntry, Message, Signal
from boucle.during.crisis.signals import queries, queue
from boucle.foundation.core import phones
from boucle.foundation.core.open_items import Person, Words
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.open_items.enums import Part, Rank, Tab
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.enums import Level

MAX_TITLE = 200


def list_kinds() -> list[ItemKind]:
    is_followed = Q(room__situation__closed_at=None) | Q(attention_at__isnull=False)
    tasks = Task.objects.filter(signals=OuterRef("pk"))
    given = tasks.open().filter(is_refused=False)
    unread = Message.objects.filter(signal=OuterRef("pk"), is_unread=True).order_by(*queue.UNREAD_ORDER)
    senders = Message.objects.filter(signal=OuterRef("pk"), origin=Origin.SMS, contact__name__gt="")
    signals = Signal.objects.select_related("holder", "room__situation__territory").annotate(
        has_done_task=Exists(tasks.filter(status=TaskStatus.DONE)),
        has_refused_task=Exists(tasks.filter(is_refused=True)),
        task_role=Subquery(given.values("role")[:1]),
        is_withdrawn=Exists(Message.objects.filter(signal=OuterRef("pk"), contribution__state=State.WITHDRAWN)),
        is_cared_for=_match_cared_for(),
        **{f"sender_{name}": Subquery(senders.values(f"contact__{name}")[:1]) for name in ("id", "name", "phone")},
        **{f"unread_{name}": Subquery(unread.values(name)[:1]) for name in ("text", "place", "origin")},
    )
    kind = ItemKind(
        name="signal",
        label=gettext_lazy("Signals"),
        records=signals,
        is_open=queue.OPEN & is_followed,
        columns=_name_signal_columns(unread) | {"has_task": Exists(given)} | name_household_columns("signal"),
        build=_build,
        describe=_describe,
        watches=[
            Watch(Signal),
            Watch(Message, field="signal"),
            Watch(LogEntry, field="signal"),
            Watch(Signal.tasks.through, field="signal"),
            Watch(Task, "tasks", changing="status is_refused"),
            Watch(Case, "messages__case", changing="merged_into status source territory"),
            Watch(Contribution, "messages__contribution", changing="territory"),
            Watch(Situation, "room", changing="closed_at territory"),
        ],
    )
    return [kind]


def _match_cared_for() -> Q:
    """Match the signals whose people have all reached a shelter since. Their words may still be about others."""
    messages = Message.objects.filter(signal=OuterRef("pk"))
    has_arrived = Q(case__status=CaseStatus.ARRIVED, case__status_at__gte=F("received_at"))
    return Q(Exists(messages.filter(has_arrived))) & ~Q(Exists(messages.exclude(has_arrived)))


def name_household_columns(path: str) -> dict[str, Any]:
    """Return the columns for `find_household` and `rank_emergency`. `path` leads from a message to the record."""
    messages = Message.objects.filter(**{path: OuterRef("pk")})
    about = messages.filter(case__isnull=False).annotate(root=Coalesce("case__merged_into", "case")).order_by("root")
    declared = messages.filter(is_urgent=True, is_guessed=False)
    return {
        "first_case": Subquery(about.values("root")[:1]),
        "last_case": Subquery(about.reverse().values("root")[:1]),
        "case_status": Subquery(about.values("case__status")[:1]),
        "case_source": Subquery(about.values("case__source")[:1]),
        "has_alarm": Exists(declared.exclude(origin=Origin.SMS, case__status=CaseStatus.TRANSPORT)),
        "has_stranger": Exists(messages.filter(is_urgent=True, case=None)),
    }


def find_household(row: Any) -> int | None:
    """Return the case that the messages are about, unless they are about several."""
    return int(row.first_case) if row.first_case and row.first_case == row.last_case else None


def rank_emergency(row: Any, *, is_guessed: bool) -> Rank:
    is_only_a_lift = (
        find_household(row) and row.case_status == CaseStatus.TRANSPORT and not (row.has_alarm or is_guessed)
    )
    if is_only_a_lift:
        return Rank.PRESUMED_TRANSPORT if row.case_source == StatusSource.ORDER else Rank.TRANSPORT
    return Rank.POSSIBLE_DANGER if is_guessed else Rank.DANGER


def _name_signal_columns(unread: QuerySet[Message]) -> dict[str, Any]:
    messages = Message.objects.filter(signal=OuterRef("pk"))
    entries = LogEntry.objects.filter(signal=OuterRef("pk"))
    latest = messages.filter(received_at__gte=OuterRef("attention_at")).order_by("-pk")
    logged = entries.filter(written_at__gte=OuterRef("attention_at")).order_by("pk")
    communes = [
        Subquery(messages.filter(**{f"{path}__level": Level.COMMUNE}).order_by("pk").values(path)[:1])
        for path in ("case__territory", "contribution__territory")
    ]
    return name_columns(
        "room urgency reading verification_level is_guessed is_borderline first_at unread_since attention_at",
        territory="room__situation__territory",
        commune=Coalesce(*communes),
        is_unread=Exists(unread),
        is_cared_for=_match_cared_for(),
        unread_by=Subquery(unread.values("entered_by")[:1]),
        typed_by=Subquery(latest.values("entered_by")[:1]),
        logged_by=Subquery(logged.values("written_by")[:1]),
        is_passed_on=Exists(entries.filter(recipient=EMERGENCY_SERVICES, strike=None)),
    )


def _build(signal: Any) -> Facts:
    is_urgent = signal.urgency == Urgency.HIGH
    is_doubtful = signal.is_borderline and signal.is_unread
    is_unanswered = (is_urgent or signal.reading == MessageCategory.REQUEST) and not signal.has_task
    due_at = signal.attention_at if signal.is_unread or is_unanswered else None
    is_checked = signal.verification_level != VerificationLevel.REPORTED and not is_unanswered
    is_uncertain = signal.is_guessed or signal.is_cared_for
    is_in_hand = signal.has_task or signal.is_passed_on or is_checked
    return Facts(
        territory_id=signal.territory,
        situation_id=signal.room,
        commune_id=None if signal.commune == signal.territory else signal.commune,
        case_id=find_household(signal),
        part=_choose_part(signal),
        tab=Tab.ONGOING if is_in_hand and not signal.is_unread else Tab.WAITING,
        since=signal.unread_since or signal.first_at,
        due_at=None if is_urgent and signal.is_unread else due_at,  # an unread emergency is due at once
        attend_at=[due_at],
        is_urgent=is_urgent,
        is_danger=is_urgent or is_doubtful,
        is_guessed=is_uncertain if is_urgent else is_doubtful,
        urgent_rank=rank_emergency(signal, is_guessed=is_uncertain) if is_urgent else Rank.URGENT,
        is_shared=signal.unread_since is not None,
        author_id=signal.unread_by if signal.is_unread else signal.typed_by or signal.logged_by,
    )


def _choose_part(signal: Any) -> Part:
    if signal.has_stranger:
        return Part.WIDER_REPORT
    return Part.UNREAD_REPORT if signal.unread_since else Part.REPORT


def _describe(signal: Any) -> Words:
    title = Truncator(signal.title if signal.unread_text is None else signal.unread_text).chars(MAX_TITLE)
    if signal.unread_origin == Origin.FIELD and signal.has_refused_task:
        title = f"{signal.title} · {title}"  # the team's note does not say what the emergency is
    place = signal.unread_place or signal.place
    return Words(
        title=f"{title} ({place})" if place and place not in title else title,
        discreet_title=f"{place} · {signal.discreet_title}" if place else signal.discreet_title,
        person=_name_sender(signal, title),
        status=_format_status(signal),
        url=reverse("crisis:signal", args=[signal.room_id, signal.pk]),
        owner=str(signal.holder) if queries.is_claimed(signal) else signal.task_role or "",
    )


def _name_sender(signal: Any, words: str) -> Person | None:
    """Say which known household sent an SMS, which may still be about somebody else."""
    if signal.sender_id is None or signal.source_count > 1:
        return None
    return Person(
        heading=_("SMS from %(name)s") % {"name": signal.sender_name},
        detail=words,
        phone=phones.format_for_display(signal.sender_phone, signal.room.situation.territory.country),
        record=Contact(pk=signal.sender_id),
    )


def _format_status(signal: Any) -> str:
    if signal.is_withdrawn:
        return _("withdrawn by its author, to check")
    if signal.unread_origin == Origin.FIELD and signal.has_done_task:
        return _("the team has finished: read its note")
    if signal.unread_text is not None and signal.is_cared_for:
        return _("unread, but the household has been taken in since")
    if signal.unread_text is not None:
        return _("unread")
    if signal.task_role is not None:
        return _("a task was assigned")
    if signal.has_refused_task:
        return _("could not be done, to be reassigned")
    if signal.has_done_task:
        return _("the team has finished: check, then close")
    return str(signal.get_verification_level_display())
