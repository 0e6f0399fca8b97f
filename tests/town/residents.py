"""What residents do. Each starts from a home page, and follows its links."""

from boucle.during.crisis.group import transfers
from boucle.during.mutual_aid.models import SmsReply
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends.base import Incoming
from tests.town.town_helpers import send_news
from tests.town.world import Call, Household, Town

SUBJECTS = (
    "Un voisin est coincé",
    "Un arbre barre le passage",
    "La cave est noyée",
    "Un mur menace",
    "Plus de courant",
)


def report(town: Town, household: Household, page: str = "commune", **answers):
    """Report from the page of the household's commune or of its group. Return the receipt."""
    visitor = town.front.open()
    place = household.commune if page == "commune" else town.group
    form = visitor.get(f"/t/{place.slug}/report/")
    text = _write(town, household, "reports", page, answers)
    fields = {"text": text, "address": household.address, "what": town.rng.choice(["danger", "information"])}
    return _send(town, visitor, form, fields | answers)


def ask_for_help(town: Town, household: Household, page: str = "commune", **answers):
    visitor = town.front.open()
    place = household.commune if page == "commune" else town.group
    form = visitor.get(f"/t/{place.slug}/neighbours/ask/")
    text = _write(town, household, "asks for help", page, answers)
    fields = {"text": text, "address": household.address, "phone": household.phone, "theme": "manger"}
    return _send(town, visitor, form, fields | {"in_danger": "no"} | answers)


def ask_for_transport(town: Town, household: Household, page: str = "commune", **answers):
    visitor = town.front.open()
    place = household.commune if page == "commune" else town.group
    form = visitor.get(f"/t/{place.slug}/evacuation/")
    note = _write(town, household, "asks for transport", page, answers)
    fields = {"what": "transport", "name": household.name, "phone": household.phone, "size": household.size}
    return _send(town, visitor, form, fields | {"address": household.address, "text": note} | answers)


def send_sms(town: Town, household: Household) -> None:
    """Nothing tells the commune of a number that is not on file."""
    text = _write(town, household, "sends an SMS", "phone", {})
    receive.record_events([Incoming(household.phone, text, gateway_id=text)])
    receive.dispatch_incoming()
    if reply := SmsReply.objects.filter(text=text).first():  # it joins their open request, which the checks follow
        word = town.calls.pop().word
        held = transfers.describe(reply.need)
        assert reply.need.attention_at, f"{word} calls nobody’s attention."
        assert word in town.secretaries[held.territory].get(held.url).text, f"{word} is not on its request."


def act(town: Town) -> None:
    household = town.rng.choice(town.households)
    commune = household.commune
    form = town.rng.choice([report, ask_for_help, ask_for_transport]) if town.crises else ask_for_help
    ways = [
        {},
        {"commune": ""},
        {"commune": "Trifouillis"},
        {"page": "group"},
        {"page": "group", "commune": "30250"},  # all three have this postal code
        {"page": "group", "commune": commune.name},
        {"page": "group", "address": f"{household.address}, {commune.name}"},
    ]
    if form is report and commune in town.crises:
        ways.append({"page": "group", "crisis": town.crises[commune].pk})
    if town.rng.random() < 0.15:
        send_sms(town, household)
    else:
        receipt = form(town, household, **town.rng.choice(ways))
        assert receipt.status_code == 200, "The form was refused."


def _write(town: Town, household: Household, verb: str, page: str, answers: dict) -> str:
    commune = household.commune
    is_named = "crisis" in answers or any(commune.name in str(value) for value in answers.values())
    word = town.make_word()
    owner = commune if page == "commune" or is_named else town.group
    town.calls.append(Call(household, word, owner, [each.pk for each in town.crises.values()], "crisis" in answers))
    town.note(f"{household.name}, of {commune}, {verb} ({word}), from the {page}’s page, with {answers or 'no more'}.")
    return f"{town.rng.choice(SUBJECTS)} {word}"


def _send(town: Town, visitor, form, answers: dict):
    """The page lists the communes. Any other answer is posted directly, as from a page that asked for free text."""
    if "commune" in answers and answers["commune"] not in [each.name for each in town.communes]:
        return send_news(visitor, form, unoffered={"commune": answers.pop("commune")}, **answers)
    return send_news(visitor, form, **answers)
