"""Every channel gives a household the ledger's answer, and no other, with or without an address base."""

import itertools
import re
from dataclasses import dataclass
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from boucle.before.town.enums import Content, StakeType
from boucle.during.cases import queries as cases_queries
from boucle.during.cases.models import Case
from boucle.during.crisis.actions import get_or_create_room
from boucle.during.crisis.alerts import banner
from boucle.during.crisis.alerts.actions import reminders
from boucle.during.crisis.alerts.queries import build_reminder_uid
from boucle.during.crisis.alerts.subscribers import web_push
from boucle.during.crisis.alerts.subscribers.actions import dispatch, push
from boucle.during.crisis.alerts.subscribers.preview import preview_audience
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.instructions import engine
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.crisis.people.actions import mentions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.actions import set_group_access
from boucle.foundation.territories.addresses import reader, street_lines
from boucle.foundation.territories.addresses.areas import Area
from boucle.foundation.territories.enums import GroupAccess
from tests import tiers
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.during.crisis.people.live_list_helpers import register
from tests.factories import address_towns, groups, orders, plan_entries, plans, rooms, situations
from tests.factories.lesson_pages import client_for
from tests.html_forms import submit
from tests.sweeps import channels
from tests.town.ledger import KINDS

pytestmark = pytest.mark.essential

LINES = {"even": "rue du Lavoir côté pair", "lavoir": "rue du Lavoir", "four": "rue du Four"}
# For each address: its street, and whether it is in each of the `LINES`. None: even its words cannot tell.
HOMES = {
    "2 rue du Lavoir": ("lavoir", True, True, False),
    "4 bis rue du Lavoir": ("lavoir", True, True, False),
    "chez M. Roux, 3 rue du Lavoir": ("lavoir", False, True, False),
    "lot 3 rue du Lavoir": ("lavoir", None, True, False),
    "1 rue du Four": ("four", False, False, True),
    "1 chemin de la Côte": ("côte", False, False, False),
    "derrière l’église": ("", None, None, None),
}
ENDINGS = re.compile("Fin de l.évacuation|Fin de la mise|Fin de la pré|sauf si votre logement")
# What an order to leave adds, wherever it is said.
DIRECTIONS = {"assembly_point": "Parking du stade", "route": "pas par le pont"}
STREETS = {"even": "lavoir", "lavoir": "lavoir", "four": "four"}


@dataclass
class Given:
    instruction: str
    line: str
    has_ended: bool = False
    zone: object = None


def list_overtaken(given, by):
    """Return the lesser orders in force whose whole area must leave."""
    leaving = {each.line for each in by if each.instruction == "leave" and not each.has_ended}
    leaving |= {"even"} if "lavoir" in leaving else set()
    return [each for each in given if each.instruction != "leave" and each.line in leaving and not each.has_ended]


def expect(address, given, *, has_base):
    """With no base, a street that no order names may be another spelling of one that is named."""
    street, *inside = HOMES[address]
    is_known = has_base or street in {STREETS[each.line] for each in given}
    verdicts = [(each, dict(zip(LINES, inside, strict=True))[each.line] if is_known else None) for each in given]
    for instruction in KINDS:
        found = {verdict for each, verdict in verdicts if each.instruction == instruction and not each.has_ended}
        if True in found or None in found:
            return instruction if True in found else "unsure"
    return "return" if any(verdict is not False for _each, verdict in verdicts) else "none"


@pytest.mark.parametrize("has_base", [True, False])
def test_the_answer_is_the_ledgers_for_any_three_orders(db, has_base):
    town, now = address_towns.nantua(has_base=has_base), clock.now()
    areas = {name: Area(town, tuple(street_lines.read_stretches([line], town))) for name, line in LINES.items()}
    homes = {words: reader.read_address(words, town) for words in HOMES}
    choices = [Given(*each) for each in itertools.product(KINDS, LINES, (False, True))]
    wrong = []
    for given in itertools.chain(*(itertools.product(choices, repeat=count) for count in (1, 2, 3))):
        built = [
            engine.Order(
                str(at), engine.Instruction(each.instruction), areas[each.line], now, now if each.has_ended else None
            )
            for at, each in enumerate(given)
        ]
        in_force = engine.Orders(built, returns_since=now - timedelta(days=1))
        answers = {words: engine.decide(home, in_force).instruction for words, home in homes.items()}
        wrong += [(given, words) for words in HOMES if answers[words] != expect(words, given, has_base=has_base)]
    assert wrong[:3] == []


STORIES = {
    "opposite orders": "leave four, stay lavoir, base, end 0, end 1",
    "one side": "stay lavoir, leave even, ready four, base, end 1, end 0",
    "a graver order ends first": "ready lavoir, stay four, leave four, end-alone 2, base, end 1",
    "with a base": "base, stay lavoir, leave even, leave four, end 1, end 0",
    "an evacuation overtakes an order to stay in": "stay four, leave four, leave lavoir, end 1, end 2",
    "the same order twice": "leave even, leave lavoir, end 0, stay four, end 1",
}


class Town:
    """Each home has a mobile, an email address, a browser and a landline, somebody on the register, and a site."""

    def __init__(self, monkeypatch):
        self.place = address_towns.nantua(has_base=False)
        self.crew = rooms.crew(place=self.place)
        self.mayor = Client()
        self.mayor.force_login(self.crew.mayor)
        self.given, self.has_base, self.pushed = [], False, {}
        self.received = {address: {} for address in HOMES}  # the last message of each channel
        monkeypatch.setattr(web_push, "send_push", self._receive_push)
        sites = plan_entries.section(Content.STAKES, plans.plan(self.place))
        for at, address in enumerate(HOMES):
            head = ContactDetails(name="Direction", phone=f"06 39 98 03 0{at}")
            plan_entries.entry(sites, head, name=f"École {'ABCDEFG'[at]}", variety=StakeType.SCHOOL, address=address)
            subscribe(self.crew, f"+3363998010{at}", address=address, language=("fr", "de", "nl")[at % 3])
            subscribe(self.crew, f"foyer{at}@boucle.example", AlertChannel.EMAIL, address=address)
            subscribe(self.crew, f"+3346571010{at}", AlertChannel.CALL, address=address, name=f"Foyer {'ABCDEFG'[at]}")
            register(self.crew, (f"Doyen {'ABCDEFG'[at]}", address, (f"+3346571020{at}",)))
            device = {"channel": AlertChannel.PUSH, "destination": f"https://push.example/{at}", "push_keys": {}}
            dates = {"created_at": clock.now(), "confirmed_at": clock.now()}
            AlertSubscriber.objects.create(territory=self.place, address=address, language="fr", **device, **dates)

    def play(self, step):
        verb, _space, what = step.partition(" ")
        if verb == "base":
            address_towns.load_nantua()
            self.has_base = True
        elif verb == "end":
            ended = self.given[int(what)]
            for each in [ended, *list_overtaken(self.given, by=[ended])]:
                each.has_ended = True
            orders.order_return(self.mayor, ended.zone)
        elif verb == "end-alone":
            self.given[int(what)].has_ended = True
            orders.approve(self.mayor, orders.draft_return(self.mayor, self.given[int(what)].zone, lifted=[]))
        else:
            directions = DIRECTIONS if verb == "leave" else {}
            zone = orders.give_order(self.mayor, self.crew.room, kind=KINDS[verb], streets=LINES[what], **directions)
            self.given.append(Given(verb, what, zone=zone))

    def deliver(self):
        """Return the messages that have just left, by address and channel."""
        while dispatch.queue_next_chunks():
            pass
        push.send_due_pushes()
        texts, emails = OutgoingSms.objects.exclude(next_at=None), OutgoingEmail.objects.exclude(next_at=None)
        found = {
            address: {
                "SMS": [each.text for each in texts.filter(number=f"+3363998010{at}")],
                "site": [each.text for each in texts.filter(number=f"+3363998030{at}")],
                "email": [each.context["text"] for each in emails.filter(contact__email=f"foyer{at}@boucle.example")],
                "notification": self.pushed.pop(f"https://push.example/{at}", []),
            }
            for at, address in enumerate(HOMES)
        }
        texts.update(next_at=None, status="sent")
        emails.update(next_at=None, sent_at=clock.now())
        return found

    def read_pages(self, address):
        """Return the answer of each page that has one for this address."""
        pages = {"public check": channels.read_public_check(self.place, address)}
        if case := self.find_landline(address):
            pages["script"] = channels.read_script(self.mayor, case)
        return {name: said for name, said in pages.items() if said}

    def find_landline(self, address):
        listed = cases_queries.select_cases(self.crew.room.situation)
        return listed.filter(address=address, name__startswith="Foyer").first()

    def _receive_push(self, device, _keys, payload, ttl):
        self.pushed.setdefault(device, []).append(f"{payload['title']} {payload['body']}")
        return 201


@pytest.mark.parametrize("story", tiers.sample(STORIES, ["one side", "an evacuation overtakes an order to stay in"]))
def test_every_channel_gives_the_ledgers_answer(db, gateway, twilio, monkeypatch, story):
    town = Town(monkeypatch)
    before = dict.fromkeys(HOMES, "none")
    for step in STORIES[story].split(", "):
        town.play(step)
        messages = town.deliver()
        spoken = {number: call.listen() for number, call in twilio.ring().items()}
        if not town.given:  # there is no public check yet
            continue
        for address in HOMES:
            true = expect(address, town.given, has_base=town.has_base)
            where = f"After “{step}”, {address} must hear “{true}”."
            check_messages(messages[address], true, has_changed=is_news(before[address], true), where=where)
            check_call(spoken, address, true, has_changed=is_news(before[address], true), where=where)
            pages = town.read_pages(address)
            assert set(pages.values()) <= {true}, f"{where} {pages}"
            assert "public check" in pages or true in ("none", "return"), where
            if true == "unsure":
                check_conditions(town, address)
            check_list(town, address, true, where)
            check_words(town, address, true, messages[address])
            check_directions(town, address, true, messages[address], spoken)
            before[address] = true
        check_exceptions(town)
        assert not town.crew.room.entries.filter(text__contains="toujours publiée"), "An order in force is questioned."


def check_call(spoken, address, true, *, has_changed, where):
    """Landlines are rung for each new order. The end of one is left to people if its household may not go home."""
    for said in list_calls(spoken, address):
        assert said or not (has_changed and true not in ("none", "return")), where
        assert not said or channels.read(said) == true, (where, said)


def list_calls(spoken, address):
    """Return what was said on the subscriber's landline, and on the register's."""
    return [spoken.get(f"+33465710{source}0{list(HOMES).index(address)}") for source in (1, 2)]


def check_directions(town, address, true, by_channel, spoken):
    """Whoever must leave hears where to go and by which way. Nobody who must stay in hears of either."""
    case = town.find_landline(address)
    script = channels.get_script(town.mayor, case) if case else ""
    for said in filter(None, [*by_channel["SMS"], *by_channel["email"], *list_calls(spoken, address), script]):
        heard = {each in said for each in DIRECTIONS.values()}
        assert true == "unsure" or heard == {true == "leave"}, (address, said)


def check_exceptions(town):
    """The public page excepts from an order only what must leave."""
    page = " ".join(
        html.fromstring(Client().get(f"/t/{town.place.slug}/alerts/").text).xpath("//p[@class='alert__scope']/text()")
    )
    leaving = {LINES[each.line].lower() for each in town.given if each.instruction == "leave" and not each.has_ended}
    home = Client().get(f"/t/{town.place.slug}/").text
    staying = [each for each in town.given if each.instruction == "stay" and not each.has_ended]
    if staying and all(each in list_overtaken(town.given, by=town.given) for each in staying):
        assert "Ordre de mise à l’abri" not in home
    for excepted in re.findall(r"devez partir\s: (.*?(?:Four|Lavoir)(?: côté pair)?)", page):
        assert excepted.lower() in leaving


def check_conditions(town, address):
    """Whoever is told to look for their street in several orders finds it under one, or as an exception."""
    leaving = {STREETS[each.line] for each in town.given if each.instruction == "leave" and not each.has_ended}
    conditions = channels.list_conditions(town.place, address)
    for said in conditions:
        scope, _words, excepted = said.lower().partition("sauf")
        contradicted = [each for each in leaving if each in scope and each not in excepted]
        assert channels.read(said) == "leave" or not contradicted, (address, said)
    overtaken = list_overtaken(town.given, by=town.given)
    in_force = [each for each in town.given if not each.has_ended and each not in overtaken]
    assert len(conditions) <= len(in_force), address


def is_news(before, after):
    return before != after and not {before, after} <= {"none", "return"}


def check_messages(by_channel, true, *, has_changed, where):
    for channel, texts in by_channel.items():
        assert [channels.read(each) for each in texts] in ([[true]] if has_changed else [[], [true]]), (
            where,
            channel,
            texts,
        )


def check_words(town, address, true, by_channel):
    """A caller says the end of an order as it is written, and an SMS leaves out no street of a condition."""
    case = town.find_landline(address)
    script = channels.get_script(town.mayor, case) if case else ""
    for email in by_channel["email"] if true == "return" and script else ():
        assert set(ENDINGS.findall(email)) == set(ENDINGS.findall(script)), (address, email, script)
    assert not [each for each in by_channel["SMS"] if "..." in each]
    for text in (each for each in [*by_channel["email"], *by_channel["site"]] if re.search("Fin de l.évac", each)):
        assert ("ne rentrez pas encore" in text) == (true == "stay") or true == "unsure", text
        assert ("pouvez rentrer" in text) == (true in ("ready", "return")), text
    for conditions in (re.findall("habitez ([^:]*):", each) for each in by_channel["email"]):
        assert " ".join(conditions).lower().count("rue du four") <= 1, conditions
    assert not [each for each in by_channel["email"] if each.count("Si vous habitez") > 1]  # the others: "Sinon, si"


def check_list(town, address, true, where):
    """Only those who surely must leave are in the evacuation's figures, and a team is sent to nobody who must stay."""
    situation = town.crew.room.situation
    own = Case.objects.filter(address=address, name__startswith="Foyer")
    counted = cases_queries.select_people(situation).filter(pk__in=own, instruction="leave")
    assert counted.exists() == (true == "leave"), where
    if true == "unsure":
        assert not own.filter(instruction="leave").exclude(pk__in=cases_queries.select_unplaced(situation)), where
    if true not in ("leave", "unsure"):
        assert not own.filter(instruction="leave"), where


def test_a_receipt_gives_the_same_answer(db, gateway, monkeypatch):
    town = Town(monkeypatch)
    for step in ("leave even", "stay lavoir", "ready four"):
        town.play(step)
    for address in HOMES:
        form = reverse("crisis:declare", args=[town.place.slug])
        receipt = submit(Client(), form, what="staying", name="Roux", phone="0639980199", address=address)
        true = expect(address, town.given, has_base=False)
        assert channels.read_answer(receipt) == true, address
        assert ("Partez tant que" in receipt.text) == (true == "leave"), address


def test_staying_at_home_is_a_refusal_only_while_an_order_to_leave_may_hold(db, gateway, monkeypatch):
    town = Town(monkeypatch)
    town.play("leave even")
    form = reverse("crisis:declare", args=[town.place.slug])
    submit(Client(), form, what="staying", name="Roux", phone="0639980199", address="2 rue du Four")
    mentions.catch_up()
    town.play("stay four")
    assert Case.objects.get(name="Roux").status == "well"
    draft = orders.draft_order(town.mayor, town.crew.room, streets="rue du Four du 2 au 2")
    counted = preview_audience(draft).channels["call"]
    Case.objects.filter(name="Roux").update(phones="")
    assert counted == preview_audience(draft).channels["call"] + 1


def test_a_draft_counts_the_calls_that_are_then_made(db, gateway, twilio, monkeypatch):
    town = Town(monkeypatch)
    town.play("base")
    subscribe(town.crew, "+31612345678", address="1 rue du Four")
    register(town.crew, ("Wim Bos", "1 rue du Four", ("+31 20 123 4567",)))
    draft = orders.draft_order(town.mayor, town.crew.room, streets="rue du Four")
    counted = preview_audience(draft).calls.count
    orders.approve(town.mayor, draft)
    town.deliver()
    assert counted == len(twilio.ring())


def test_an_order_for_a_circle_is_not_titled_with_its_whole_commune(db, gateway, monkeypatch):
    town = Town(monkeypatch)
    town.play("base")
    zone = orders.give_order(town.mayor, town.crew.room, to="circle", point="1 rue du Four", radius="0.2")
    assert zone.alerts.get().texts[0]["headline"].endswith("Nantua, zone indiquée sur la carte")
    assert "carte" not in town.deliver()["1 rue du Four"]["SMS"][0]  # as it would if staff had written it


def place(town, case, words):
    submit(town.mayor, reverse("crisis:party_place", args=[case.situation_id, case.pk]), "Enregistrer", address=words)


@pytest.mark.parametrize("story", ["base, leave lavoir", "base, leave lavoir, end 0"])
def test_an_address_that_is_corrected_to_outside_leaves_the_order(db, gateway, monkeypatch, story):
    town = Town(monkeypatch)
    for step in story.split(", "):
        town.play(step)
    case = town.find_landline("2 rue du Lavoir")
    place(town, case, "1 rue du Four")
    assert Case.objects.get(pk=case.pk).instruction == ""
    assert case not in cases_queries.select_unplaced(case.situation)


@pytest.mark.parametrize(("words", "counted"), [("1 rue du Four", [False, True]), ("2 rue du Lavoir", [True, False])])
def test_a_placed_household_counts_only_in_the_crisis_whose_order_holds_it(db, gateway, monkeypatch, words, counted):
    town = Town(monkeypatch)
    town.play("base")
    town.play("leave lavoir")
    flood = get_or_create_room(situations.situation(town.place, by=town.crew.mayor, name="Crue"))
    orders.give_order(town.mayor, flood, streets="rue du Four")
    case = town.find_landline("derrière l’église")
    place(town, case, words)
    assert [
        case in cases_queries.select_people(each) for each in (town.crew.room.situation, flood.situation)
    ] == counted


@pytest.mark.parametrize("days", [1, 3])
def test_a_return_that_an_order_to_stay_in_puts_off_is_told_when_that_order_ends(db, gateway, monkeypatch, days):
    town, address = Town(monkeypatch), "2 rue du Lavoir"
    for step in ("base", "stay lavoir", "leave even"):
        town.play(step)
        town.deliver()
    case = town.find_landline(address)
    page = reverse("crisis:party", args=[case.situation_id, case.pk])
    submit(town.mayor, page, status="left")
    town.play("end 1")
    for channel, said in read_everywhere(town, address, town.deliver()).items():
        assert "ne rentrez pas encore" in said and "pouvez rentrer" not in said, channel
    submit(town.mayor, page, status="warned")
    with clock.freeze(clock.now() + timedelta(days=days)):
        town.mayor.force_login(town.crew.mayor)
        town.play("end 0")
        messages = town.deliver()
        for channel, said in read_everywhere(town, address, messages).items():
            assert "pouvez rentrer" in said and "ne rentrez pas encore" not in said, channel
        assert "pouvez rentrer" not in str(messages["chez M. Roux, 3 rue du Lavoir"])  # they never left
        assert Case.objects.get(pk=case.pk).is_to_notify
        [shown] = [each for each in banner.list_returns(town.place) if "pouvez rentrer" in each.text]
        assert shown.at == clock.now()


def read_everywhere(town, address, messages):
    check = submit(Client(), reverse("crisis:public_alerts", args=[town.place.slug]), "Vérifier", address=address)
    return {
        **{channel: " ".join(messages[address][channel]) for channel in ("SMS", "email", "site")},
        "script": channels.get_script(town.mayor, town.find_landline(address)),
        "public check": html.fromstring(check.text).xpath("string(//section[@data-order])"),
    }


@pytest.mark.parametrize("is_group_first", [True, False])
def test_a_commune_with_its_own_crisis_gives_only_its_own_standing_instructions(db, is_group_first):
    site = groups.hosting()
    said = {site.group: "Montez à l’étage", site.bron: "Éloignez-vous de la zone"}
    for town in list(said)[:: 1 if is_group_first else -1]:
        situations.situation(town.place, by=town.lead, banner=said[town], instructions=[said[town]])
    for town, giver in ((site.bron, site.bron), (site.limonest, site.group)):
        home = Client().get(f"/t/{town.place.slug}/").text
        assert [each for each in said.values() if each in home] == [said[giver]]
    group = Client()
    group.force_login(site.group.lead)
    set_group_access(commune=site.bron.place, access=GroupAccess.ACT)
    room = get_or_create_room(site.group.place.situations.get())
    orders.give_order(group, room, streets="rue du Four, Bron")
    for path in ("", "alerts/"):
        page = Client().get(f"/t/{site.bron.place.slug}/{path}").text
        assert "rue du four" in page.lower() and said[site.group] not in page


@pytest.mark.parametrize(("staying", "may_go_home"), [("rue du Four", False), ("rue du Four côté pair", True)])
def test_a_groups_return_sends_nobody_home_whom_their_commune_keeps_in(db, staying, may_go_home):
    site = groups.hosting(GroupAccess.ACT)
    group, bron = client_for(site.group.lead), client_for(site.bron.lead)
    shared, own = (get_or_create_room(situations.situation(it.place, by=it.lead)) for it in (site.group, site.bron))
    zone = orders.give_order(group, shared, streets="rue du Four", communes=[site.bron.place.code])
    orders.give_order(bron, own, kind=KINDS["stay"], streets=staying)
    said = " ".join(orders.order_return(group, zone).texts[0]["steps"])
    assert "ne rentrez pas encore" in said and ("pouvez rentrer" in said) == may_go_home
    for path in ("", "alerts/"):
        assert may_go_home or "pouvez rentrer" not in Client().get(f"/t/{site.bron.place.slug}/{path}").text


@pytest.mark.parametrize(
    ("before", "meanwhile", "may_go_home"),
    [("leave four", "stay four", False), ("leave four, stay four", "end 1", True)],
)
def test_a_return_follows_the_orders_that_changed_while_it_awaited_approval(
    db, gateway, monkeypatch, before, meanwhile, may_go_home
):
    town = Town(monkeypatch)
    for step in before.split(", "):
        town.play(step)
    kept = {"lifted": []} if "stay" in before else {}
    draft = orders.draft_return(town.mayor, town.given[0].zone, **kept)
    town.play(meanwhile)
    shown = town.mayor.get(reverse("crisis:alert", args=[draft.room_id, draft.pk])).text
    assert ("pouvez rentrer" in shown, "ne rentrez pas encore" in shown) == (may_go_home, not may_go_home)
    steps = orders.approve(town.mayor, draft).texts[0]["steps"]
    assert len(steps) == 1
    assert ("pouvez rentrer" in steps[0], "ne rentrez pas encore" in steps[0]) == (may_go_home, not may_go_home)


def test_staff_are_not_asked_to_renew_an_order_that_holds_nobody(db, gateway, monkeypatch):
    town = Town(monkeypatch)
    for step in ("stay four", "stay lavoir", "leave four"):
        town.play(step)
    log = town.crew.room.entries
    alerts = [each.zone.alerts.get() for each in town.given]
    with clock.freeze(max(each.expires_at for each in alerts) - timedelta(minutes=1)):
        reminders.log_expiring_alerts()
        assert [log.filter(uid=build_reminder_uid(each)).count() for each in alerts] == [0, 1, 1]
        town.mayor.force_login(town.crew.mayor)
        town.play("end-alone 2")
        reminders.log_expiring_alerts()
    assert log.filter(uid=build_reminder_uid(alerts[0])).count() == 1
