"""The open items of mutual aid: requests for help, reported problems, messages and callbacks."""

from datetime import datetime, timedelta
from functools import partial
from typing import Any

from django.db.models import BooleanField, Exists, ExpressionWrapper, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext

from boucle.during.cases.enums import CaseStatus
from boucle.during.cases.models import Case
from boucle.during.mutual_aid.enums import Event, Stage
from boucle.during.mutual_aid.models import Match, Need, Note, Notification
from boucle.during.mutual_aid.models.needs import URGENT_DEADLINE
from boucle.during.mutual_aid.models.notifications import MAX_UNANSWERED_CALLBACKS
from boucle.during.mutual_aid.queries import callbacks, needs
from boucle.during.mutual_aid.queries.needs import DEADLINE_WARNING, SNOOZE
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import Words
from boucle.foundation.lifecycle.enums import Origin
from boucle.foundation.lifecycle.models import Contribution, Transition
from boucle.foundation.messages.models import MAX_PENDING, OutgoingEmail
from boucle.foundation.open_items.enums import Part, Rank, Tab
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.sms.models import OutgoingSms

SAME_ENTRY = timedelta(seconds=2)  # an alarm this close to a request's creation came with it
MAX_TITLE = 120


def list_kinds() -> list[ItemKind]:
    return [_declare_needs(), _declare_reports(), _declare_notes(), _declare_callbacks()]


def _locate(path: str) -> dict[str, str]:
    return {"territory": f"{path}contribution__territory", "situation": f"{path}contribution__situation"}


def _declare_needs() -> ItemKind:
    typed = Transition.objects.filter(contribution=OuterRef("pk"), number=1, contribution__origin=Origin.STAFF)
    typist = typed.filter(at__gte=OuterRef("attention_at") - SAME_ENTRY).values("actor")
    return ItemKind(
        name="need",
        label=gettext_lazy("Requests for help"),
        records=needs.annotate_warnings(Need.objects.select_related("contribution", "owner")),
        is_open=needs.UNRESOLVED_NEED,
        columns=name_columns(
            "stage owner due_at urgent_since danger_declared_at attention_at acknowledged_at",
            created_at="contribution__created_at",
            typed_by=Subquery(typist),
            household=Coalesce("case__merged_into", "case"),
            case_status="case__status",
            **_locate(""),
        ),
        build=_build_need,
        describe=_describe_need,
        watches=[
            Watch(Need),
            Watch(Contribution, "contribution", changing="state territory situation created_at origin"),
            Watch(Case, "case", changing="merged_into status"),
        ],
    )


def _build_need(need: Any) -> Facts:
    is_in_hand = need.owner is not None or need.stage == Stage.GOING
    return Facts(
        territory_id=need.territory,
        situation_id=need.situation,
        case_id=need.household,
        part=Part.REQUEST,
        tab=Tab.ONGOING if is_in_hand and not need.attention_at else Tab.WAITING,
        since=need.created_at,
        due_at=min(need.due_at, need.urgent_since + URGENT_DEADLINE) if need.urgent_since else need.due_at,
        attend_at=needs.list_attend_times(need, need.created_at),
        is_urgent=need.urgent_since is not None,
        urgent_rank=_rank_emergency(need),
        is_shared=True,
        author_id=need.typed_by,
    )


def _rank_emergency(need: Any) -> Rank:
    if _is_danger_declared(need):
        return Rank.DANGER
    return Rank.TRANSPORT if need.case_status == CaseStatus.TRANSPORT else Rank.POSSIBLE_DANGER


def _is_danger_declared(need: Any) -> bool:
    """As `Need.is_danger_declared`, for the item's columns."""
    return bool(need.urgent_since and need.danger_declared_at and need.danger_declared_at >= need.urgent_since)


def _describe_need(need: Any) -> Words:
    """What somebody has just written comes before the request that they made earlier."""
    status = _format_warning_status(need) or _format_need_status(need)
    alarm = need.latest_alarm_text if need.is_urgent else ""
    sms = need.sms_replies.last() if need.has_unread_sms else None
    return _describe(need, status, need.deadline, text=alarm or (sms.text if sms else ""))


def _format_warning_status(need: Any) -> str:
    """Return a warning about a problem that the need's stage does not show, or "".

    The need must have been annotated by `annotate_warnings`.
    """
    if need.is_urgent:
        return ""
    if need.has_unread_sms:
        status = _("unread SMS")
    elif need.is_on_hold:
        status = pgettext("need", "volunteer suspended")
    elif need.is_reported:
        status = _("somebody reports a problem")
    elif need.is_unconfirmed:
        status = pgettext("need", "help not confirmed by the requester")
    else:
        return ""
    return f"{pgettext('need', 'overdue')}, {status}" if need.is_late else status


def _format_need_status(need: Need) -> str:
    if need.is_urgent and not need.is_open:
        return pgettext("need", "withdrawn by its author, to check")
    if need.is_urgent:
        return _("unread") if need.attention_at else str(Stage(need.stage).label)
    if need.is_late:
        return pgettext("need", "overdue")
    if need.needs_review:
        return pgettext("need", "to review")
    if need.stage != Stage.GOING and need.due_at <= clock.now() + DEADLINE_WARNING:
        return pgettext("need", "due soon")
    return str(Stage(need.stage).label)  # `get_stage_display` translates every choice


def _describe(need: Need, status: str, due_at: datetime | None = None, *, text: str = "") -> Words:
    row = need.contribution
    return Words(
        title=Truncator(text or row.text).chars(MAX_TITLE) or row.title,
        discreet_title=row.title,
        status=status,
        url=reverse("mutual_aid:dispatch", args=[row.reference]),
        owner=str(need.owner or ""),
        due_at=due_at,
        list_followers=lambda: [need.owner] if _is_followed_by_referent(need) else [],
    )


def _is_followed_by_referent(need: Need) -> bool:
    """A theme's referent has no list of open items, and is never on duty."""
    if need.owner is None:
        return False
    row = need.contribution
    can_see = partial(accounts_rules.can, need.owner, Right.SEE, territory_id=row.territory_id)
    return not can_see(theme_id=None) and can_see(theme_id=row.theme_id)


def list_followed(referent: User) -> list[Words]:
    owned = Need.objects.filter(needs.UNRESOLVED_NEED, owner=referent).select_related("contribution", "owner")
    followed = filter(_is_followed_by_referent, owned.order_by("due_at"))
    return [_describe(need, _format_need_status(need)) for need in followed]


def _declare_reports() -> ItemKind:
    return ItemKind(
        name="match_report",
        label=gettext_lazy("Problems reported between neighbours"),
        records=Match.objects.select_related("need__contribution", "need__owner"),
        is_open=Q(is_reported=True),
        columns=name_columns("reported_at proposed_at", read_at="need__acknowledged_at", **_locate("need__")),
        build=_build_report,
        describe=lambda match: _describe(match.need, _("somebody reports a problem")),
        watches=[
            Watch(Match),
            Watch(Need, "need", changing="acknowledged_at"),
            Watch(Contribution, "need", changing="territory situation"),
        ],
    )


def _build_report(match: Any) -> Facts:
    since = match.reported_at or match.proposed_at
    is_read = match.read_at is not None and match.read_at > since
    return Facts(
        territory_id=match.territory,
        situation_id=match.situation,
        since=since,
        attend_at=[match.read_at + SNOOZE if is_read else since],
        is_urgent=True,
        urgent_rank=Rank.POSSIBLE_DANGER,
    )


def _declare_notes() -> ItemKind:
    """Each match gives one item, for the message that must be read soonest."""
    unread = Note.objects.filter(match=OuterRef("match"), review_by__isnull=False).order_by("review_by", "pk")
    return ItemKind(
        name="note",
        label=gettext_lazy("Unread messages between neighbours"),
        records=Note.objects.select_related("match__need__contribution", "match__need__owner"),
        is_open=Q(pk=Subquery(unread.values("pk")[:1])),
        columns=name_columns("match at review_by", **_locate("match__need__")),
        build=lambda note: Facts(
            key=f"note:{note.match}",
            territory_id=note.territory,
            situation_id=note.situation,
            since=note.at,
            due_at=note.review_by,
            attend_at=[note.review_by],
            is_shared=True,
        ),
        describe=lambda note: _describe(note.match.need, _("unread"), text=note.text),
        watches=[
            Watch(Note),
            Watch(Note, "match", field="match"),
            Watch(Contribution, "match__need", changing="territory situation"),
        ],
    )


def _declare_callbacks() -> ItemKind:
    """One call delivers all the messages for one person about one need. Each safety warning is a separate item."""
    news = Notification.objects.filter(callbacks.IS_UNDELIVERED).exclude(event=Event.PAUSED)
    earlier = news.filter(need=OuterRef("need"), contact=OuterRef("contact"), pk__lt=OuterRef("pk"))
    return ItemKind(
        name="callback",
        label=gettext_lazy("Callbacks to make"),
        records=Notification.objects.select_related("need__contribution", "need__owner", "contact"),
        is_open=callbacks.IS_UNDELIVERED & (Q(event=Event.PAUSED) | Q(~Exists(earlier.filter(callbacks.HAS_ERROR)))),
        columns=name_columns(
            "event is_for_helper unanswered created_at due_at",
            has_error=ExpressionWrapper(callbacks.HAS_ERROR, BooleanField()),
            earlier_at=Subquery(earlier.order_by("created_at").values("created_at")[:1]),
            **_locate("need__"),
        ),
        build=_build_callback,
        describe=lambda callback: _describe(callback.need, _format_callback_status(callback)),
        watches=[
            Watch(Notification),
            Watch(Notification, "need", field="need"),
            Watch(OutgoingEmail, "email", changing="sent_at next_at error_type", siblings="need"),
            Watch(OutgoingSms, "sms", changing="status next_at error", siblings="need"),
            Watch(Contribution, "need", changing="territory situation"),
        ],
    )


def _build_callback(callback: Any) -> Facts:
    """A message that is still queued becomes a callback after MAX_PENDING, and then stands for the later ones."""
    is_warning = callback.event == Event.PAUSED
    needs_visit = callback.unanswered >= MAX_UNANSWERED_CALLBACKS
    return Facts(
        territory_id=callback.territory,
        situation_id=callback.situation,
        since=callback.created_at,
        due_at=callback.due_at,
        attend_at=[callback.due_at],
        opens_at=None if callback.has_error else callback.created_at + MAX_PENDING,
        closes_at=callback.earlier_at + MAX_PENDING if callback.earlier_at and not is_warning else None,
        is_urgent=(is_warning or needs_visit) and not callback.is_for_helper,
        urgent_rank=Rank.POSSIBLE_DANGER,
        is_shared=True,
    )


def _format_callback_status(callback: Notification) -> str:
    if callback.needs_visit:
        return _("no answer: visit needed")
    if callback.is_warning:
        return _("safety warning to pass on")
    return _("no phone: visit needed") if callback.is_address_only else _("to be informed by phone")
