"""How a household's news reaches Boucle during the night, and what staff do with their list."""

from django.urls import reverse

from boucle.during.cases import queries
from boucle.during.crisis.models import Zone
from boucle.foundation.core import clock
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends.base import Incoming
from tests.html_forms import submit
from tests.town import checks, staff, town_helpers
from tests.town.night import Night, get_street, start_crisis
from tests.town.town_helpers import send_news
from tests.town.world import STREETS, Household


def _write_address(household: Household, crisis) -> str:
    return (
        household.address if crisis.territory == household.commune else f"{household.address}, {household.commune.name}"
    )


def _get_url(crisis, case, route: str = "party") -> str:
    return reverse(f"crisis:{route}", args=[crisis.pk, case.pk])


def _pick_own_case(night: Night, crisis, household: Household):
    """Staff do not always take the case that they are offered."""
    return night.town.rng.choice([None, *night.list_cases(crisis, household) * 2])


def _describe_pick(case) -> dict:
    """The picker's script adds these fields to the page."""
    return {"case": case.pk, "seen_at": case.status_at.isoformat() if case.status_at else ""} if case else {}


def declare(night: Night, household: Household) -> None:
    status = night.town.rng.choice(["safe", "safe", "transport"])
    night.town.note(f"{household.name}, {household.address}, fill in the evacuation form: {status}.")
    visitor = night.town.front.open()
    who = {"name": household.name, "phone": household.phone, "size": household.size, "address": household.address}
    receipt = send_news(visitor, visitor.get(f"/t/{household.commune.slug}/evacuation/"), what=status, **who)
    assert receipt.status_code == 200, "The form was refused."
    night.hear(household, is_well=status == "safe")


def phone(night: Night, household: Household, crisis=None) -> None:
    crisis = crisis or night.pick_crisis(household)
    case = _pick_own_case(night, crisis, household)
    night.town.note(f"{household.name}, {household.address}, phone {crisis} for help; picked: {case}.")
    who = {"name": household.name, "phone": household.phone, "address": _write_address(household, crisis)}
    call = {"text": f"Nous sommes bloqués {night.town.make_word()}", "what": "danger", "caller": "own"}
    url = reverse("crisis:call", args=[crisis.pk])
    page = submit(night.get_secretary(crisis), url, unoffered=_describe_pick(case), **who, **call)
    assert page.status_code == 200, checks.read_text(page)
    night.hear(household, is_well=False)


def text(night: Night, household: Household) -> None:
    """One word from a phone that Boucle knows. Two neighbours share a phone."""
    if not night.truths[household].is_named:
        return
    night.town.note(f"{household.name}, {household.address}, text “Partis”.")
    receive.record_events([Incoming(f"+33{household.phone[1:]}", "Partis", gateway_id=night.town.make_word())])
    receive.dispatch_incoming()
    sharers = [each for each in night.households if each.phone == household.phone]
    # Boucle cannot know of a second user of the phone until it has heard of them.
    for each in sharers if len([each for each in sharers if _has_rows(night, each)]) == 1 else [household]:
        if _has_rows(night, each):
            night.hear(each, is_well=True)


def _has_rows(night: Night, household: Household) -> bool:
    return household in night.owners.values()


def check_in(night: Night, household: Household) -> None:
    if night.truths[household].is_sheltered or household.commune != night.shelter.territory:
        return
    crisis = night.crises[0]
    case = _pick_own_case(night, crisis, household)
    night.town.note(f"{household.name}, {household.address}, check in; picked: {case}.")
    who = {"name": household.name, "phone": household.phone, "size": household.size, "address": household.address}
    url = reverse("crisis:shelter", args=[night.shelter.room_id, night.shelter.pk])
    page = submit(night.get_secretary(crisis), url, unoffered=_describe_pick(case), **who)
    assert page.status_code == 200, checks.read_text(page)
    night.hear(household, is_well=True)
    night.truths[household].is_sheltered = True


def visit(night: Night, household: Household) -> None:
    """A member or a team has seen them, and writes it on the page of one of their cases."""
    crisis = night.pick_crisis(household)
    cases = [each for each in night.list_cases(crisis, household) if each.kind != "site"]
    if not cases:
        return
    case, status = night.town.rng.choice(cases), night.town.rng.choice(["left", "left", "missing", "hospital"])
    night.town.note(f"{crisis} visits {household.name}, {household.address} (no. {case.pk}): {status}.")
    secretary = night.get_secretary(crisis)
    submit(secretary, secretary.get(_get_url(crisis, case)), status=status, source="door")
    night.hear(household, is_well=status == "left")


def evacuate(night: Night, crisis) -> None:
    commune = night.town.rng.choice(
        [each.commune for each in night.households if crisis.territory in (each.commune, night.town.group)]
    )
    street = night.town.rng.choice(STREETS)
    name = street if crisis.territory == commune else f"{street} ({commune.name})"
    if any(name in zone.streets for zone in Zone.objects.filter(room=crisis.pk)):
        return
    night.town.note(f"{crisis} evacuates the {street}, {commune}.")
    secretary = night.get_secretary(crisis)
    released = {"kind": "evacuated"}
    submit(secretary, f"/room/{crisis.pk}/map/", streets=name, unoffered=released)
    assert Zone.objects.filter(room=crisis.pk, created_at=clock.now()).exists(), "The order was refused."
    for each in night.households if (commune, street) not in night.evacuated else ():
        if (each.commune, get_street(each)) == (commune, street):
            night.truths[each].ordered_at = clock.now()
    night.evacuated.add((commune, street))


def start_round(night: Night, crisis) -> None:
    night.town.note(f"{crisis} starts a round of calls.")
    url = reverse("crisis:round", args=[crisis.pk])
    submit(night.get_secretary(crisis), url, url)


def answer_question(night: Night, crisis) -> None:
    """Staff know their residents, and answer truly."""
    known = queries.select_known(crisis)
    questions = list(queries.select_cases(crisis).filter(similar_to__in=known.values("pk")))
    if not questions:
        return
    case, secretary = night.town.rng.choice(questions), night.get_secretary(crisis)
    is_same = night.owners[case.pk] == night.owners[case.similar_to_id]
    night.town.note(f"{crisis} says that no. {case.pk} {'is' if is_same else 'is not'} no. {case.similar_to_id}.")
    staff.compare(secretary, crisis, case, case.similar_to_id, is_same=is_same)


def replace_second_crisis(night: Night, _crisis) -> None:
    """A crisis that evacuates nobody closes, and another starts at once."""
    crisis = night.crises[1]
    if Zone.objects.filter(room=crisis.pk).exists() or crisis.territory == night.town.group:
        return
    night.town.note(f"{crisis} is closed.")
    town_helpers.close(night.get_secretary(crisis), crisis)
    night.crises.pop()
    start_crisis(night, crisis.territory)


def act(night: Night) -> Household | None:
    """Do one thing, and return the household that did it, if any."""
    rng = night.town.rng
    if rng.random() < 0.35:
        rng.choice([evacuate, evacuate, start_round, *[answer_question] * 4, replace_second_crisis])(
            night, rng.choice(night.crises)
        )
        return None
    household = rng.choice(night.households)
    rng.choice([declare, declare, phone, text, check_in, visit, visit])(night, household)
    return household
