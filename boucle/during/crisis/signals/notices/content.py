"""The callbacks that `lifecycle.registry` needs for public notices: serialization, search, labels, filters, columns."""

from collections.abc import Callable
from operator import attrgetter
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.enums import Topic, VerificationLevel
from boucle.during.crisis.models import Notice, Zone
from boucle.during.crisis.signals import rules
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.registry import Column
from boucle.foundation.lifecycle.rules import NotAllowedError

PLAIN_FIELDS = ("topic", "is_denial", "said", "seen")
DATETIME_FIELDS = ("since", "until")
LABELS = {
    "title": gettext_lazy("Verified fact"),
    "text": gettext_lazy("Additional information"),
    "territory": gettext_lazy("Commune"),
    "address": gettext_lazy("Street or place"),
    "topic": gettext_lazy("It is about"),
    "is_denial": gettext_lazy("Denial"),
    "said": gettext_lazy("Rumour to deny"),
    "seen": gettext_lazy("Where the rumour is circulating"),
    "since": gettext_lazy("Since"),
    "until": gettext_lazy("Until"),
    "signal": gettext_lazy("Signal"),
}
COLUMNS = (  # exported beside those of every contribution
    Column("is_denial", gettext_lazy("whether it denies a rumour"), attrgetter("notice.is_denial")),
    Column("said", gettext_lazy("for a denial: the rumour"), attrgetter("notice.said")),
    Column("seen", gettext_lazy("for a denial: where it is circulating"), attrgetter("notice.seen")),
    Column(
        "topic",
        gettext_lazy("road, water, food, shelter, power, health, flood, building or other"),
        attrgetter("notice.topic"),
    ),
    Column("since", gettext_lazy("since when it has applied"), attrgetter("notice.since")),
    Column("until", gettext_lazy("until when; empty: not known"), attrgetter("notice.until")),
)


def serialize_notice(contribution: Contribution) -> dict[str, Any]:
    notice = Notice.objects.filter(pk=contribution.pk).first()
    if notice is None:
        return {}
    datetimes = {name: getattr(notice, name) for name in DATETIME_FIELDS}
    return {
        **{name: getattr(notice, name) for name in PLAIN_FIELDS},
        **{name: value.isoformat() if value else "" for name, value in datetimes.items()},
        "signal": notice.signal_id or 0,
    }


def get_search_text(contribution: Contribution) -> str:
    """Return the text to index. It includes the rumour, so that searching for the rumour finds its denial."""
    notice = Notice.objects.filter(pk=contribution.pk).first()
    return f"{notice.said} {notice.get_topic_display()}" if notice else ""


def build_full_text(contribution: Contribution) -> str:
    notice = contribution.notice
    if notice.is_disputed:
        return notice.warning
    rumour = _("Rumour denied: “%(rumour)s”.") % {"rumour": notice.said} if notice.is_denial else ""
    return "\n\n".join(part for part in (rumour, contribution.text) if part)


def format_field(name: str, value: Any) -> str | None:
    if name == "topic" and value in Topic.values:
        return str(Topic(value).label)
    if name == "signal":
        return str(value or "")
    return None


def check_verb(contribution: Contribution, verb: str) -> None:
    """Refuse to publish or restore a notice that staff have not verified. `verb` is the lifecycle action.

    - A notice that announces a zone in force is always allowed.
    - A denial is allowed only if its signal (the reported event) is denied.
    - Any other notice is allowed only if its signal is confirmed.
    """
    if verb not in (Verb.PUBLISH, Verb.RESTORE) or Zone.objects.filter(notice=contribution.pk, ended_at=None).exists():
        return
    notice = Notice.objects.select_related("signal").filter(pk=contribution.pk).first()
    expected = VerificationLevel.DENIED if notice is not None and notice.is_denial else VerificationLevel.CONFIRMED
    if notice is None or notice.signal is None or notice.signal.verification_level != expected:
        raise NotAllowedError(rules.get_unverified_error())


def _filter_by_truth(rows: QuerySet[Any], value: str) -> QuerySet[Any]:
    return rows.filter(notice__is_denial=value == "faux") if value in ("faux", "vrai") else rows


def _filter_by_topic(rows: QuerySet[Any], value: str) -> QuerySet[Any]:
    return rows.filter(notice__topic=value) if value in Topic.values else rows


FILTERS: dict[str, Callable[[QuerySet[Any], str], QuerySet[Any]]] = {"dit": _filter_by_truth, "sujet": _filter_by_topic}
