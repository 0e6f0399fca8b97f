"""Initial data for the alert form. It may come from a plan's preset message, a draft or the previous alert."""

import re
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from boucle.before.plans.entries import presets
from boucle.before.plans.entries.presets import PresetMessage
from boucle.before.plans.interview import model_text
from boucle.before.plans.models import Scenario
from boucle.during.crisis.alerts import queries
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.enums import CapCertainty, CapMessageType, CapSeverity, CapUrgency, ZoneKind
from boucle.during.crisis.geometry import areas, shapes
from boucle.during.crisis.instructions import responses
from boucle.during.crisis.maps import queries as maps_queries
from boucle.during.crisis.models import AlertSubscriber, PublicAlert, Room, Zone
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.foundation.core import clock
from boucle.foundation.core.languages import get_language_code, site_gettext
from boucle.foundation.core.page_cache import cache_control
from boucle.foundation.core.text import fold, tokenize
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_within

DEFAULT_HOURS, ALL_CLEAR_HOURS = 6, 2
SENTENCE_BREAK = re.compile(r"(?<=[.!?…])\s+")
MAX_HEADLINE_LENGTH = 160  # as the CAP standard advises
MAX_HEADLINE_PLACES = 3
MAX_SHELTERS = 3  # an alert must stay short; the public pages list them all
HEADLINE_SENTENCES = 2  # a preset's first sentences become the headline, and the rest become steps


def get_preset_language() -> str:
    code = get_language_code()
    return code if code in phrases.load_phrases()["languages"] else "en"


def compute_expiry(hours: int) -> datetime:
    end = clock.now() + timedelta(hours=hours)
    return end.replace(minute=0, second=0, microsecond=0) + timedelta(hours=bool(end.minute))


def find_hazard(room: Room) -> str:
    """Return the crisis's hazard, else that of the activated scenario, else the one in its name, else ""."""
    if room.situation.hazard:
        return room.situation.hazard
    hazard = Scenario.objects.filter(activations__situation=room.pk).values_list("hazard", flat=True).first()
    events = phrases.list_presets("events", get_preset_language())
    name = fold(room.situation.name.replace(room.situation.territory.name, ""))  # Saint-Gelais has no frost
    named = (code for code, label in events if code != phrases.OTHER_EVENT and fold(label) in name)
    return hazard or next(named, "")


def _list_languages(territory: Territory) -> list[str]:
    """Return the territory's other languages, and those that subscribers chose."""
    main, *usual = territory.languages
    others = AlertSubscriber.objects.filter(match_within([territory.pk]), confirmed_at__isnull=False)
    chosen = set(others.exclude(language__in=[main, *usual]).order_by().values_list("language", flat=True).distinct())
    return [*usual, *(code for code in phrases.load_phrases()["languages"] if code in chosen)]


def build_blank_initial(room: Room) -> dict[str, Any]:
    return {
        "event": find_hazard(room),
        "expires_at": compute_expiry(DEFAULT_HOURS),
        "communes": [commune.code for commune in room.situation.communes.all()],
        "languages": _list_languages(room.situation.territory),
        "severity": CapSeverity.SEVERE,
        "urgency": CapUrgency.IMMEDIATE,
        "certainty": CapCertainty.OBSERVED,
    }


def with_open_shelters(room: Room, initial: dict[str, Any]) -> dict[str, Any]:
    """Return the form's initial data with one instruction per shelter that is open and not full.

    Shelter instructions copied from an earlier alert are removed first.
    """
    available = shelters_queries.list_available(room)
    shelters = [each for each in available if not shelters_queries.is_lent_to_another(each, room.situation.territory)]
    names = [shelters_queries.format_place(each, room.situation.territory) for each in shelters[:MAX_SHELTERS]]
    main = initial.get("main_language") or room.situation.territory.languages[0]
    fields = {"steps": main} | {f"steps_{code}": code for code in initial.get("languages", ()) if code != main}
    result = without_shelters(initial)
    for name, language in fields.items():
        added = [phrases.format_shelter_step(each, language) for each in names]
        result[name] = "\n".join([*result.get(name, "").splitlines(), *added])
    return result


def without_shelters(initial: dict[str, Any]) -> dict[str, Any]:
    languages = phrases.load_phrases()["languages"]
    prefixes = tuple(fold(phrases.format_shelter_step("", each)).rstrip() for each in languages)
    return initial | {
        name: "\n".join(step for step in steps.splitlines() if not fold(step).startswith(prefixes))
        for name, steps in initial.items()
        if name.startswith("steps")
    }


def with_assembly_point(initial: dict[str, Any]) -> dict[str, Any]:
    """Move the assembly point from an order's steps, in each language, to the field of its form."""
    prefixes = tuple(phrases.format_assembly_step("", each) for each in phrases.load_phrases()["languages"])
    own = {name: steps.splitlines() for name, steps in initial.items() if name.startswith("steps")}
    points = (step.partition(": ")[2] for step in own.get("steps", ()) if step.startswith(prefixes))
    kept = {name: "\n".join(each for each in steps if not each.startswith(prefixes)) for name, steps in own.items()}
    return initial | kept | {"assembly_point": next(points, "")}


def format_route(route: str) -> str:
    return site_gettext("Route: %(route)s") % {"route": route}


def with_route(initial: dict[str, Any]) -> dict[str, Any]:
    """Move the route from an order's description to the field of its form."""
    *others, last = initial.get("description", "").split("\n")
    if not fold(last).startswith(fold(format_route("")).rstrip()):
        return initial
    return initial | {"description": "\n".join(others), "route": last.partition(":")[2].strip()}


def list_preset_messages(room: Room) -> list[tuple[str, PresetMessage]]:
    """Return the plans' preset messages, the crisis's own hazard first, each with its key in the form's URL."""
    messages = presets.list_preset_messages(room.situation.territory)
    if messages and (hazard := find_hazard(room)):
        messages.sort(key=lambda each: each.hazard != hazard)
    return [(_build_message_key(each), each) for each in messages]


def find_preset_message(room: Room, key: str) -> PresetMessage | None:
    return dict(list_preset_messages(room)).get(key) if key else None


def detect_order_kind(message: PresetMessage) -> str:
    """Return the kind of the gravest order that a message gives, or "". It may open with its sender and a colon.

    A model alert in English gives the order of its French original, for which the detection is written.
    """
    text = model_text.translate_alert(message.text).get(model_text.FRENCH, message.text)
    ordered = responses.detect_responses([text, text.partition(":")[2]])
    if responses.EVACUATE in ordered:
        return ZoneKind.EVACUATED
    return ZoneKind.CONFINED if responses.SHELTER in ordered else ""


def _build_message_key(message: PresetMessage) -> str:
    return cache_control.compute_etag(f"{message.title}\n{message.text}".encode())[:12]


def build_new_initial(room: Room, message: PresetMessage | None) -> dict[str, Any]:
    return build_preset_initial(room, message) if message else build_blank_initial(room)


def build_preset_initial(room: Room, message: PresetMessage) -> dict[str, Any]:
    main = room.situation.territory.languages[0]
    language = message.language[:2] if message.language[:2] in phrases.load_phrases()["languages"] else main
    initial = build_blank_initial(room)
    event = message.hazard or initial["event"]
    wanted = {main, *initial["languages"]}
    texts = {code: text for code, text in model_text.translate_alert(message.text).items() if code in wanted}
    texts[language] = message.text
    for code, text in texts.items():
        initial |= _split_message(text, "" if code == main else f"_{code}")
    return {
        **initial,
        "translated_from": texts.get(main, "") if len(texts) > 1 else "",
        "event": event if event in phrases.load_phrases()["events"] else phrases.OTHER_EVENT,
        "languages": list({*initial["languages"], language} - {main}),
    }


def _split_message(text: str, suffix: str) -> dict[str, str]:
    """Split a preset message into the form's headline and instructions.

    `suffix` is appended to both field names: "_nl" for the Dutch fields, for example, or "" for the main language.
    """
    sentences = SENTENCE_BREAK.split(text.strip())
    cut = min(HEADLINE_SENTENCES, len(sentences) - 1)  # the form requires at least one step
    return {f"headline{suffix}": " ".join(sentences[:cut]), f"steps{suffix}": "\n".join(sentences[cut:])}


def list_stale_translations(initial: Mapping[str, Any], data: Mapping[str, Any]) -> list[str]:
    """Return the translation fields that are out of date.

    A field is out of date if it still holds the preset translation although the main text was edited.
    """
    written = " ".join(tokenize(f"{data.get('headline', '')} {data.get('steps', '')}"))
    if all(" ".join(tokenize(each)) in written for each in SENTENCE_BREAK.split(initial.get("translated_from", ""))):
        return []
    names = (name for name in initial if name.startswith(("headline_", "steps_")))
    return [name for name in names if tokenize(data.get(name, "")) == tokenize(initial[name])]


def find_hazard_zone(alert: PublicAlert) -> int | None:
    """Find the zone that an alert was written for, unless it has been redrawn or deleted since."""
    if not (alert.polygon and alert.centre):
        return None
    for zone in maps_queries.select_ready_areas(alert.room.situation.territory).filter(name=alert.centre):
        if shapes.format_alert_polygon(shapes.load_hazard_zone(zone.geometry)) == alert.polygon:
            return zone.pk
    return None


def build_edit_initial(alert: PublicAlert) -> dict[str, Any]:
    first, *others = alert.texts
    circle = areas.parse_circle(alert.circle)
    steps = phrases.list_step_codes(first["steps"])
    communes = [] if circle or alert.polygon else [commune.code for commune in alert.communes.all()]
    fields: dict[str, Any] = {
        "uid": alert.uid,
        "seen": alert.written_at.isoformat(),
        "event": phrases.find_event_code(first["event"]),
        "headline": get_custom_headline(alert, first),
        "ready": steps,
        "steps": _format_custom_steps(first, steps),
        "description": first["description"],
        "main_language": first["language"],  # the commune's may have changed since
        "languages": [text["language"] for text in others],
        "communes": communes,
        "polygon": alert.polygon,
        "hazard_zone": find_hazard_zone(alert),
        "stretches": alert.list_stretches(),
        "exclusions": alert.exclusions,
        "is_silent": alert.is_silent,
        "point": (alert.centre or f"{circle.lat}, {circle.lon}") if circle else "",
        "radius": circle.kilometres if circle else None,
        **{name: getattr(alert, name) for name in ("begins_at", "expires_at", "severity", "urgency", "certainty")},
    }
    for text in others:
        fields[f"headline_{text['language']}"] = get_custom_headline(alert, text)
        fields[f"steps_{text['language']}"] = _format_custom_steps(text, steps)
    return fields


def build_default_headline(
    event: str, streets: Sequence[str], communes: Sequence[Territory], place: Territory, language: str
) -> str:
    return phrases.join_with_colon(event, _format_place(streets, communes, place), language)[:MAX_HEADLINE_LENGTH]


def refer_to_map(headline: str, language: str) -> str:
    """A circle's default headline names its communes, which must not read as if they were ordered out whole."""
    ending = f", {phrases.get_phrase('on_map', language)}"
    return headline[: MAX_HEADLINE_LENGTH - len(ending)] + ending


def _format_place(streets: Sequence[str], communes: Sequence[Territory], place: Territory) -> str:
    """A list that is cut says so, or the fourth street would think itself spared."""
    names = list(streets) or sorted(each.name for each in communes)
    cut = "…" if len(names) > MAX_HEADLINE_PLACES else ""
    return (", ".join(names[:MAX_HEADLINE_PLACES]) + cut) or place.name


def get_custom_headline(alert: PublicAlert, text: dict[str, Any]) -> str:
    """Return the alert's headline if staff wrote it, or "" if it was generated and should be generated again."""
    place = alert.room.situation.territory
    communes = list(alert.communes.all())
    named = [alert.centre] if alert.polygon and alert.centre else alert.streets
    default = build_default_headline(text["event"], named, communes, place, text["language"])
    generated = (default, default.removesuffix("…"), refer_to_map(default, text["language"]))
    return "" if text["headline"] in generated else str(text["headline"])


def _format_custom_steps(text: dict[str, Any], preset_codes: list[str]) -> str:
    presets = phrases.list_step_labels(preset_codes, text["language"])
    return "\n".join(step for step in text["steps"] if step not in presets)


def build_update_initial(alert: PublicAlert) -> dict[str, Any]:
    end = max(alert.expires_at, compute_expiry(DEFAULT_HOURS))
    return {
        **build_edit_initial(alert),
        "seen": "",
        "begins_at": None,
        "expires_at": end,
        "is_silent": False,
    }


def build_all_clear_texts(alert: PublicAlert, streets: Sequence[str] = ()) -> list[dict[str, Any]]:
    """Build the texts of the message that ends an alert, one per language.

    Each text names the alert's event and place, because the original headline may say "Evacuate". That headline is
    quoted only if another alert is in force for the same event, so that readers can tell which one has ended.
    An order's end names its area instead, or the `streets` for which it ends.
    """
    place = alert.room.situation.territory
    communes = list(alert.communes.all())
    others = (
        each for each in queries.list_current(place) if each.pk != alert.pk and each.type != CapMessageType.CANCEL
    )
    order = queries.find_order(alert) or alert.zone
    is_ambiguous = not order and any(each.event == alert.event for each in others)
    named = streets or ([alert.centre] if order and alert.centre else alert.streets)
    texts = []
    for text in alert.texts:
        language = text["language"]
        subject = f"{text['event']} ({_format_place(named, communes, place)})"
        subject = f'"{text["headline"]}"' if is_ambiguous else subject
        headline = phrases.join_with_colon(phrases.get_phrase("over", language), subject, language)
        steps = phrases.list_step_labels([get_end_step(order)], language)
        changes = {"headline": headline[:MAX_HEADLINE_LENGTH], "description": "", "steps": steps}
        texts.append({key: value for key, value in text.items() if key != "lacks_headline"} | changes)
    return texts


def get_end_step(order: Zone | None) -> str:
    return phrases.GO_HOME if order and order.is_evacuation else phrases.ALL_CLEAR


def build_cancel_initial(alert: PublicAlert) -> dict[str, Any]:
    previous = build_edit_initial(alert)
    fields = {name: value for name, value in previous.items() if not name.startswith(("headline", "steps", "desc"))}
    for index, text in enumerate(build_all_clear_texts(alert)):
        fields[f"headline_{text['language']}" if index else "headline"] = text["headline"]
    return fields | {
        "seen": "",
        "ready": [get_end_step(queries.find_order(alert))],
        "urgency": CapUrgency.PAST,
        "begins_at": None,
        "expires_at": compute_expiry(ALL_CLEAR_HOURS),
    }
