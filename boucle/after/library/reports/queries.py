"""Query drafts (uploaded conference reports awaiting review), with their counts and parser warnings."""

from collections import Counter
from dataclasses import dataclass

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.after.library.enums import DraftStage
from boucle.after.library.models import Draft
from boucle.foundation.territories.models import Territory


@dataclass(frozen=True)
class DraftCounts:
    sessions: int
    speakers: int
    leads: int
    fieldwork: int
    references: int
    links: int


@dataclass(frozen=True)
class DraftWarning:
    message: str
    line: int


def list_drafts(place: Territory) -> QuerySet[Draft]:
    return _select_drafts_deferring_large_fields().filter(territory=place, is_live=False).order_by("-id")


def _select_drafts_deferring_large_fields() -> QuerySet[Draft]:
    """Select drafts without their raw and parsed text, which can hold hundreds of kilobytes."""
    return Draft.objects.defer("text", "found")


def list_queued_draft_ids() -> list[int]:
    return list(Draft.objects.filter(stage=DraftStage.WAITING).order_by("asked_at", "pk").values_list("pk", flat=True))


def find_draft(key: str) -> Draft | None:
    return (
        _select_drafts_deferring_large_fields().select_related("territory", "report").filter(key=key.upper()).first()
        if key.isalnum()
        else None
    )


def count_draft_contents(draft: Draft) -> DraftCounts:
    sessions = draft.found["sessions"]
    pieces = Counter(piece["variety"] for session in sessions for piece in session["pieces"])
    return DraftCounts(
        sessions=len(sessions),
        speakers=sum(len(session["speakers"]) for session in sessions),
        leads=pieces["lead"],
        fieldwork=pieces["fieldwork"],
        references=pieces["reference"],
        links=draft.found["link_count"],
    )


def list_warnings(draft: Draft) -> list[DraftWarning]:
    """Return a draft's warnings in text order. A "missing date" warning is dropped once the date is supplied."""
    undated = {session["line"] for session in draft.found["sessions"] if not session["date"]}
    return [
        DraftWarning(_format_warning(warning["code"], warning["words"]), warning["line"])
        for warning in sorted(draft.found["warnings"], key=lambda each: int(each["line"]))
        if warning["code"] != "date" or warning["line"] in undated
    ]


def _format_warning(code: str, excerpt: str) -> str:
    return {
        "date": _("The text does not give this session’s date: %(excerpt)s"),
        "scheme": _("This URL has no https:// in the text; it was added, check that it is correct: %(excerpt)s"),
        "twice": _("This session appears twice: the second was merged into the first. %(excerpt)s"),
        "speakers": _("The text does not say who spoke in this session: %(excerpt)s"),
        "mail": _(
            "The preface contains email addresses: they will not be published. The names beside them will, unless you"
            " remove them. %(excerpt)s"
        ),
        "empty": _("No session was found: %(excerpt)s"),
    }[code] % {"excerpt": excerpt}
