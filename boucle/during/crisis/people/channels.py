"""What the channels hold about a case."""

from itertools import chain
from typing import Any, NamedTuple

from boucle.during.cases import engine
from boucle.during.cases.enums import CaseKind, CaseStatus
from boucle.during.cases.losses import Losses
from boucle.during.cases.models import Case
from boucle.during.cases.queries import match_group, select_history
from boucle.during.crisis.alerts import spoken, translations
from boucle.during.crisis.alerts.confinements import Confinements
from boucle.during.crisis.alerts.display import AlertText, build_alert_text
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.alerts.engine.own_messages import OwnMessage
from boucle.during.crisis.alerts.queries import find_order_alert, get_zone, says_to_stay
from boucle.during.crisis.alerts.wording import Wording
from boucle.during.crisis.instructions import queries as instructions_queries
from boucle.during.crisis.instructions.engine import NO_ORDER, Instruction, Ruling
from boucle.during.crisis.models import AlertCall, AlertSubscriber, PublicAlert
from boucle.during.crisis.orders import destinations
from boucle.during.crisis.people.queries import select_alert_calls
from boucle.during.crisis.shelters.queries import list_available
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.queries.callees import read_case, select_callees
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.core import person_names, phones
from boucle.foundation.core.person_names import Name
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.queries import match_granting


class Spoken(NamedTuple):
    language: str
    sentences: list[str]
    needs_person: bool  # after a death or the loss of a home, or in a shelter that they may not leave


def describe_spoken(case: Case) -> Spoken:
    """Return what a caller's script says, in the household's language alone, and with the shelters of its SMS."""
    script = describe_calls(case, names_shelters=True)
    language = script["own_language"]
    if script.get("losses") or script.get("confined"):
        return Spoken(language, [], needs_person=True)
    own = [each.sentences for each in script["messages_to_say"] if each.language == language]
    alerts = [spoken.list_sentences(each) for each in script["alerts"] if each.language == language]
    return Spoken(language, list(chain(*own, *alerts)), needs_person=False)


def describe_calls(case: Case, *, names_shelters: bool = False) -> dict[str, Any]:
    """Return the context of `crisis/people/script.html`: what to say to a case."""
    running = select_callees().filter(match_group(case, "case__"), campaign__ended_at=None)
    callee = running.order_by("-pk").first()
    awaited = select_alert_calls().filter(match_group(case, "case__"))
    calls = list(awaited.select_related("alert", "subscriber").order_by("-alert"))
    answer = instructions_queries.decide_case(case, instructions_queries.load_orders(case.situation, has_alerts=True))
    if not (case.address or case.lat or case.is_evacuating or calls):  # nobody has said where they live
        answer = NO_ORDER
    has_left = case.kind == CaseKind.PERSON and case.evacuated > 0
    must_leave = answer.instruction == Instruction.LEAVE
    order = answer.order.zone if answer.order and must_leave and not has_left else None
    languages = _list_languages(case.situation, case, calls)
    plain = dict.fromkeys(call.alert for call in calls if get_zone(call.alert) is None)
    awaits_order = any(call.alert not in plain for call in calls)
    to_read = [each for each in plain if not (must_leave and says_to_stay(each))]
    obstacles = _describe_obstacles(case) if case.instruction else {}
    is_return_to_tell = case.is_lifted and not answer.orders and not case.is_displaced and not _is_back_home(case)
    if answer.orders:
        has_words = not has_left or answer.must_stay_away
    elif case.is_lifted:
        is_answer_news = answer.ended is not None or case.is_unlocated
        has_words = is_return_to_tell and is_answer_news and not any(obstacles.values())
    else:
        has_words = awaits_order and not has_left
    return {
        **obstacles,
        "callee": read_case(callee) if callee else None,
        "instruction": answer.instruction,
        "messages_to_say": _write_answer(case, answer, languages, names_shelters=names_shelters) if has_words else [],
        "alerts": [text for alert in to_read for text in _list_texts(alert, languages)],
        "awaits_alert": bool(calls),
        "order": order,
        "script_language": languages[0],
        "directions": destinations.list_directions([order]),
        "own_language": languages[-1] if languages[-1] in phrases.load_phrases()["languages"] else languages[0],
        "order_shelters": sorted(list_available(order.room), key=lambda each: each != order.shelter) if order else [],
        "is_return_to_tell": is_return_to_tell and not has_words,
        "is_unchecked": case.contact_id is not None and case.source in engine.SELF_DECLARED,
    }


def write_instruction(case: Case, situation: Situation) -> str:
    """Return in a sentence or two what a household must do, unless it has left. The case need not be saved."""
    orders = instructions_queries.load_orders(situation, has_alerts=True)
    answer = instructions_queries.decide_case(case, orders)
    if not answer.orders or case.evacuated or case.status in engine.GRAVITY:
        return ""
    [message] = _write_answer(case, answer, _list_languages(situation, case, [])[-1:])
    how_to_answer = [phrases.get_phrase("reply_left", message.language)] * (answer.instruction == Instruction.LEAVE)
    return " ".join([*message.sentences[: len(message.lines)], *how_to_answer])


def _describe_obstacles(case: Case) -> dict[str, Any]:
    """Return the deaths and unfit homes of a case's household, and the shelter that it may not leave."""
    numbers = case.phones.splitlines()
    losses = Losses(case.situation).find(case.key, numbers, case.location)
    confinement = Confinements(case.situation.room).find(case.key, numbers, case.location)
    return {
        "losses": _keep_one_per_home(losses),
        "confined": confinement.shelter if confinement else None,
        "is_confinement_guessed": bool(confinement and confinement.is_guessed),
    }


def _keep_one_per_home(losses: list[Case]) -> list[Case]:
    """Several entries may stand for one unfit home. The household's own come last, and are those kept."""
    return [
        row
        for at, row in enumerate(losses, 1)
        if row.status == CaseStatus.DECEASED
        or not any(each.is_displaced and each.location.is_same_home(row.location) for each in losses[at:])
    ]


def _list_languages(situation: Situation, case: Case, calls: list[AlertCall]) -> list[str]:
    """Return the commune's language, then those that the household chose."""
    main = case.territory.languages[0]
    chosen = [call.subscriber.language for call in calls]
    if case.subscriber_id:
        chosen += AlertSubscriber.objects.filter(pk=case.subscriber_id).values_list("language", flat=True)
    return list(dict.fromkeys([main, *chosen]))


def _write_answer(
    case: Case, answer: Ruling, languages: list[str], *, names_shelters: bool = False
) -> list[OwnMessage]:
    spoken_of = answer.orders or tuple(filter(None, [answer.ended]))
    alerts = {each.key: find_order_alert(each.zone) for each in spoken_of if each.zone}
    announced = {key: alert for key, alert in alerts.items() if alert}
    wording = Wording(announced, names_shelters=names_shelters or answer.instruction != Instruction.LEAVE)
    return [wording.write(answer, [case.location], language) for language in languages]


def _list_texts(alert: PublicAlert, languages: list[str]) -> list[AlertText]:
    return [build_alert_text(alert, translations.complete(alert, language)) for language in languages]


def _is_back_home(case: Case) -> bool:
    lifted_at = case.zone.ended_at if case.zone else None
    return bool(lifted_at) and select_history(case).filter(status=CaseStatus.WELL, at__gte=lifted_at).exists()


def list_similar_requests(case: Case) -> list[tuple[Need, Contact]]:
    """Return the open requests for help that have the case's name or phone number, and are not linked to it yet."""
    territory = case.situation.territory
    if case.situation.nature not in PUBLIC_NATURES or not (case.name or case.phones):
        return []
    inside = select_open_needs().filter(match_granting([territory.pk], GroupAccess.ACT, "contribution__territory"))
    needs = {need.pk: need for need in inside.filter(case=None)}
    numbers = set(case.phones.split("\n"))
    return [
        (needs[each.contribution_id or 0], each)
        for each in Contact.objects.authors().filter(contribution__in=needs)
        if (case.name and Name(each.name).words and person_names.may_be_same(each.name, case.name))
        or numbers.intersection(phones.list_numbers(each.phone, territory.country))
    ]
