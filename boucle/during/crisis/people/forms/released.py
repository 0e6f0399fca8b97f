"""Read the fields of the forms that the crisis form replaced. Phones may still hold them in their outbox."""

from collections.abc import Callable

from django.http import QueryDict

from boucle.during.cases.enums import CaseStatus
from boucle.during.crisis.people.answers import What

MARKER = "is_news"  # a hidden field of the crisis form

Adapter = Callable[[dict[str, str]], dict[str, str]]

EVACUATION_ANSWERS: dict[str, str] = {
    CaseStatus.LEFT: What.SAFE,
    CaseStatus.TRANSPORT: What.TRANSPORT,
    CaseStatus.REFUSES: What.STAYING,
}


def adapt(posted: QueryDict, adapter: Adapter) -> QueryDict:
    if MARKER in posted:
        return posted
    adapted = posted.copy()
    for name, value in adapter({name: posted.get(name, "") for name in posted}).items():
        adapted[name] = value
    return adapted


def read_report(old: dict[str, str]) -> dict[str, str]:
    return {"what": What.DANGER if old.get("in_danger") == "yes" else What.INFORMATION}


def read_declaration(old: dict[str, str]) -> dict[str, str]:
    """That form made a call for help of a note without an answer."""
    status = old.get("status", "")
    shared = {"caller": "own", "text": old.get("note", ""), "whereabouts": old.get("place", "")}
    if status in EVACUATION_ANSWERS:
        return shared | {"what": EVACUATION_ANSWERS[status]}
    return shared | {"what": What.DANGER if old.get("note") else "", "status": ""}


def read_call(old: dict[str, str]) -> dict[str, str]:
    """Its name was the caller's, and it did not say whether the call was about them."""
    is_field = old.get("origin") == "field"
    what = What.INFORMATION if is_field else ""
    is_urgent = old.get("is_urgent", "").lower() not in ("", "false")
    return {
        "what": What.DANGER if is_urgent else what,
        "address": old.get("place", ""),
        "name": "",
        "caller_name": old.get("name", ""),
        "caller": "field" if is_field else "",
    }


def read_entry(old: dict[str, str]) -> dict[str, str]:
    return {
        "what": What.UNHEARD,
        "caller": "own",
        "key": old.get("form_key", ""),
        "text": old.get("note", ""),
        "whereabouts": old.get("place", ""),
    }
