"""What the form of an alert is filled in with: nothing, a ready message of a plan, a draft, the alert before."""

import re
from datetime import datetime, timedelta
from typing import Any

from django.utils import translation

from boucle.during.watch.alerts.engine import areas, words
from boucle.during.watch.enums import CapCertainty, CapSeverity, CapUrgency
from boucle.during.watch.models import PublicAlert, Room
from boucle.foundation.core import clock, ids
from boucle.foundation.core.ready import marks
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.registry import ReadyMessage

USUAL_HOURS, END_HOURS = 6, 2  # an alert; the news that it is over
SENTENCE = re.compile(r"(?<=[.!?…])\s+")
LONGEST_HEADLINE = 160  # what the standard advises
HEAD = 2  # sentences of a ready message that say what happens and who speaks: what to do follows


def find_shown_language() -> str:
    """The reader's own, among those that have ready words."""
    code = (translation.get_language() or "fr")[:2]
    return code if code in words.read_words()["languages"] else "en"


def round_end(hours: int) -> datetime:
    """So many hours from now, at a full hour."""
    end = clock.now() + timedelta(hours=hours)
    return end.replace(minute=0, second=0, microsecond=0) + timedelta(hours=bool(end.minute))


def begin_alert(room: Room) -> dict[str, Any]:
    country = room.situation.territory.country
    return {
        "uid": ids.uuid7(),
        "expires_at": round_end(USUAL_HOURS),
        "languages": list(words.FIRST.get(country, words.USUAL)[1:]),
        "severity": CapSeverity.SEVERE,
        "urgency": CapUrgency.IMMEDIATE,
        "certainty": CapCertainty.OBSERVED,
    }


def list_messages(room: Room) -> list[tuple[str, ReadyMessage]]:
    """Of the plans, each with the key by which the form is asked to begin from it."""
    return [(name_message(each), each) for each in registry.ready_messages(room.situation.territory)]


def name_message(message: ReadyMessage) -> str:
    return marks.digest(f"{message.title}\n{message.text}".encode())[:12]


def begin_from_message(room: Room, message: ReadyMessage) -> dict[str, Any]:
    """Its first sentences say what happens; each of the others is a step."""
    country = room.situation.territory.country
    main = words.list_languages(country)[0][0]
    language = message.language[:2]
    is_main = language == main or language not in words.read_words()["languages"]
    sentences = SENTENCE.split(message.text.strip())
    suffix = "" if is_main else f"_{language}"
    filled = begin_alert(room)
    return {
        **filled,
        "event": message.hazard or words.OTHER,
        f"headline{suffix}": " ".join(sentences[:HEAD]),
        f"steps{suffix}": "\n".join(sentences[HEAD:]),
        "languages": list({*filled["languages"], *([] if is_main else [language])}),
    }


def read_alert(alert: PublicAlert) -> dict[str, Any]:
    """A draft, as it was written."""
    first, *others = alert.texts
    circle = areas.read_circle(alert.circle)
    steps = words.find_steps(first["steps"])
    communes = [] if circle else [commune.code for commune in alert.communes.all()]
    fields: dict[str, Any] = {
        "uid": alert.uid,
        "seen": alert.written_at.isoformat(),
        "event": words.find_event(first["event"]),
        "headline": first["headline"],
        "ready": steps,
        "steps": write_own_steps(first, steps),
        "description": first["description"],
        "languages": [text["language"] for text in others],
        "communes": communes,
        "point": f"{circle.lat}, {circle.lon}" if circle else "",
        "radius": circle.kilometres if circle else None,
        **{name: getattr(alert, name) for name in ("begins_at", "expires_at", "severity", "urgency", "certainty")},
    }
    for text in others:
        fields[f"headline_{text['language']}"] = text["headline"]
        fields[f"steps_{text['language']}"] = write_own_steps(text, steps)
    return fields


def write_own_steps(text: dict[str, Any], ready_steps: list[str]) -> str:
    """What was typed beside the ready sentences."""
    said = words.say_steps(ready_steps, text["language"])
    return "\n".join(step for step in text["steps"] if step not in said)


def begin_update(alert: PublicAlert) -> dict[str, Any]:
    """The same words again, for some hours more."""
    end = max(alert.expires_at, round_end(USUAL_HOURS))
    return {**read_alert(alert), "uid": ids.uuid7(), "seen": "", "begins_at": None, "expires_at": end}


def build_end_text(text: dict[str, Any]) -> dict[str, Any]:
    """The all-clear for one language of an alert."""
    language = text["language"]
    headline = words.join_words(words.say_frame("over", language), text["headline"], language)[:LONGEST_HEADLINE]
    return {**text, "headline": headline, "description": "", "steps": words.say_steps([words.ALL_CLEAR], language)}


def begin_end(alert: PublicAlert) -> dict[str, Any]:
    """In each language in which people were told that it began."""
    before = read_alert(alert)
    fields = {name: value for name, value in before.items() if not name.startswith(("headline", "steps", "desc"))}
    for text in alert.texts:
        suffix = "" if text is alert.texts[0] else f"_{text['language']}"
        fields[f"headline{suffix}"] = build_end_text(text)["headline"]
    return fields | {
        "uid": ids.uuid7(),
        "seen": "",
        "ready": [words.ALL_CLEAR],
        "urgency": CapUrgency.PAST,
        "begins_at": None,
        "expires_at": round_end(END_HOURS),
    }
