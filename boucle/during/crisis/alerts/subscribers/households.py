"""Decide who is written to about orders: a household whose answer has changed, or whose order has a new alert."""

import zlib
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from boucle.during.cases.losses import Losses
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts import display, named_shelters
from boucle.during.crisis.alerts.confinements import Confinements
from boucle.during.crisis.alerts.engine import own_messages, phrases
from boucle.during.crisis.alerts.engine.own_messages import OwnMessage
from boucle.during.crisis.alerts.subscribers import last_instructions, recipients
from boucle.during.crisis.alerts.subscribers.announcements import Announcements
from boucle.during.crisis.alerts.subscribers.last_instructions import Told
from boucle.during.crisis.alerts.subscribers.recipients import Recipient
from boucle.during.crisis.alerts.wording import Wording
from boucle.during.crisis.enums import AlertChannel, CapStatus
from boucle.during.crisis.instructions import engine
from boucle.during.crisis.instructions.engine import Instruction, Order, Ruling
from boucle.during.crisis.models import AlertSubscriber, PublicAlert
from boucle.during.crisis.shelters.queries import list_real_shelters, select_exposed, select_occupants
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.foundation.core import phones
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.territories.addresses.values import Address
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

Judged = list[tuple[Recipient, Ruling]]
DETOUR_END = "@"


@dataclass(frozen=True)
class Sending:
    """One message, for all the homes that were given for a destination."""

    digest: str
    channel: str
    homes: Judged
    key: str  # equal for two messages that ask the same. Empty if no order applies.
    alert: PublicAlert  # the message counts among its deliveries, and stops with it
    told: Told | None
    detour: str = ""  # equal for two messages that name the same shelter, in place of one that is under an order
    has_unsafe_shelter: bool = False  # one is under an order, and an earlier detour may have named it

    @property
    def answer(self) -> str:
        """What `Told` keeps of it."""
        return f"{self.detour}{DETOUR_END}{self.key}" if self.detour else self.key

    @property
    def is_same_instruction(self) -> bool:
        return self.told is not None and self.told.answer.rpartition(DETOUR_END)[2] == self.key

    @property
    def is_redirected(self) -> bool:
        """They were told the same, but were sent to another shelter."""
        was_sent_elsewhere = self.told is not None and self.told.answer != self.answer
        return self.has_unsafe_shelter and self.is_same_instruction and was_sent_elsewhere

    @property
    def recipient(self) -> Recipient:
        return self.homes[0][0]

    @property
    def instructions(self) -> set[Instruction]:
        return {answer.instruction for _home, answer in self.homes}


class Households:
    """Loading the orders is slow, so use one instance for many recipients. `current` is the alert being sent."""

    def __init__(self, current: PublicAlert | None = None) -> None:
        self.announced = Announcements(current)
        self.prefix = sms_queries.get_reachable_prefix()
        self._wording = Wording(self.announced.latest, foreseen=self.announced.foreseen_shelters)
        self._messages: dict[object, OwnMessage] = {}
        self._texts: dict[int, str] = {}
        self._obstacles: dict[int, tuple[Losses, Confinements]] = {}  # to a return, by room
        self._sheltered: dict[int, set[str]] = {}  # by room, the keys and numbers of those who have checked in

    def load_chunk(self, after: int) -> tuple[list[Recipient], int | None]:
        """As `recipients.load_subscribers`. Sites and the register come first."""
        subscribers, next_id = recipients.load_subscribers(after)
        if after:
            return subscribers, next_id
        registered = recipients.list_registered(RegisteredPerson.objects.all(), self.prefix)
        return [*self.sites, *registered, *subscribers], next_id

    @cached_property
    def sites(self) -> list[Recipient]:
        return recipients.list_sites(self.prefix)

    def decide(self, home: Recipient) -> Ruling:
        orders = self.announced.get_orders(home.territory_id)
        return engine.decide(home.location, orders, self._dismissals.get(home.case_key))

    def plan(self, found: Iterable[Recipient], *, is_forced: bool = False) -> list[Sending]:
        """Return what is due to these recipients. With `is_forced`, also what they have been told already."""
        groups = self._gather(found)
        digests = last_instructions.compute_digests(groups)
        told = last_instructions.load(digests.values())
        sendings = (self._plan(homes, digests[name], told.get(digests[name])) for name, homes in groups.items())
        return [each for each in sendings if each and (is_forced or self._is_due(each))]

    def is_withheld(self, sending: Sending) -> bool:
        """Staff phone a bereaved, homeless or confined household instead of sending it the return."""
        return any(
            self._has_obstacle(home, answer.put_off or answer.ended)
            for home, answer in sending.homes
            if answer.ended and self._sends_home(answer)
        )

    def write(self, sending: Sending) -> OwnMessage:
        first = sending.recipient
        by_answer: dict[object, tuple[Ruling, list[Address]]] = {}
        for home, answer in sending.homes:
            shape = answer.order, answer.possible, answer.ended, answer.put_off, tuple(answer.verdicts.items())
            by_answer.setdefault(shape, (answer, []))[1].append(home.location)
        streets = tuple((home.location.likeliest.street, home.location.commune) for home, _answer in sending.homes)
        name = tuple(by_answer), streets, first.language, first.territory_id, sending.alert.pk
        if name not in self._messages:
            parts = [self.write_answer(answer, homes, first.language) for answer, homes in by_answer.values()]
            self._messages[name] = self.sign(own_messages.join(parts), sending.alert, first.territory_id)
        return self._messages[name]

    def write_answer(self, answer: Ruling, homes: Sequence[Address], language: str) -> OwnMessage:
        return self._wording.write(answer, homes, language, adds_end=self._adds_end(answer))

    def sign(self, message: OwnMessage, alert: PublicAlert, territory_id: int) -> OwnMessage:
        """Add the sender, and the link to the page of the reader's own commune."""
        slug = self._commune_slugs.get(territory_id) or display.get_page_territory(alert).slug
        exercise = "" if alert.status == CapStatus.ACTUAL else phrases.get_phrase("exercise", message.language)
        speaker = alert.room.situation.territory.name
        return replace(message, speaker=speaker, link=display.build_page_url(slug), exercise=exercise)

    def write_sms(self, sending: Sending) -> str:
        message = self.write(sending)
        if id(message) not in self._texts:
            self._texts[id(message)] = self.compose_sms(message)
        return self._texts[id(message)]

    def compose_sms(self, message: OwnMessage) -> str:
        has_link, mentions_stop = self._gateway_rules
        opt_out = phrases.get_phrase("opt_out", message.language) if mentions_stop else ""
        return own_messages.compose_sms(message, has_link=has_link, opt_out=opt_out)

    def _gather(self, found: Iterable[Recipient]) -> dict[str, list[Recipient]]:
        """Group homes by destination, with those that the caller did not load. Each home to phone has its own call."""
        groups: dict[str, dict[str, Recipient]] = defaultdict(dict)
        written = set()
        for home in found:
            if recipients.get_channel(home, self.prefix) == AlertChannel.CALL:
                groups[get_call_name(home.destination, home.id)][home.case_key] = home
            else:
                groups[home.destination][home.case_key] = home
                written.add(home.destination)
        for home in self._list_other_homes(groups, written):
            groups[home.destination][home.case_key] = home
        return {name: sorted(homes.values(), key=lambda each: not each.id) for name, homes in groups.items()}

    def _list_other_homes(self, groups: dict[str, dict[str, Recipient]], destinations: set[str]) -> list[Recipient]:
        if not destinations:
            return []
        subscribers = AlertSubscriber.objects.filter(confirmed_at__isnull=False).exclude(channel=AlertChannel.CALL)
        rows = subscribers.filter(destination__in=destinations).values_list("pk", "destination")
        missing = [pk for pk, destination in rows if f"subscriber:{pk}" not in groups[destination]]
        keys = set(map(phones.get_index_key, destinations))
        people = RegisteredPerson.objects.filter(phone_keys__key__in=keys).distinct()
        registered = [
            each for each in recipients.list_registered(people, self.prefix) if each.destination in destinations
        ]
        sites = [each for each in self.sites if each.destination in destinations]
        return [*recipients.list_recipients(subscribers.filter(pk__in=missing)), *registered, *sites]

    def _plan(self, homes: Sequence[Recipient], digest: str, told: Told | None) -> Sending | None:
        judged = [(home, self._prefer_latest(self.decide(home))) for home in homes]
        if any(answer.order and answer.order.zone is None for _home, answer in judged):
            return None  # the alert for their whole commune says to leave, and has its own sending
        told = told if told and told.alert_id in self.announced.sent else None
        concerned = [(home, answer) for home, answer in judged if answer.orders or self._adds_end(answer)]
        returning = [(home, answer) for home, answer in judged if answer.ended]
        alert = self._find_carrier(concerned) or (self.announced.sent[told.alert_id] if told else None)
        if alert is None:
            return None
        key = " ".join(sorted({self._build_key(answer) for _home, answer in concerned if answer.orders}))
        channel = recipients.get_channel(homes[0], self.prefix)
        order_keys = {order.key for _home, answer in concerned for order in answer.orders}
        detours = {self._detours[each] for each in order_keys if each in self._detours}
        detour = "".join(sorted(detours))
        return Sending(digest, channel, concerned or returning or judged, key, alert, told, detour, bool(detours))

    def _is_due(self, sending: Sending) -> bool:
        told = sending.told
        if told is None or not sending.is_same_instruction:
            return not self._ends_nothing(sending)
        if sending.is_redirected and not self._is_sheltered(sending):
            return True
        ranks = self.announced.ranks
        alerts = (self.announced.carriers.get(order.key) for _home, answer in sending.homes for order in answer.orders)
        has_news = any(each and ranks[each.pk] > ranks[told.alert_id] for each in alerts)
        is_home_released = any(answer.instruction == Instruction.RETURN for _home, answer in sending.homes)
        return has_news or (is_home_released and ranks[sending.alert.pk] > ranks[told.alert_id])

    def _is_sheltered(self, sending: Sending) -> bool:
        """Those who have checked in are not sent to another shelter: theirs may be one that nobody must leave."""
        room = sending.alert.room
        if room.pk not in self._sheltered:
            rows = select_occupants(select_exposed(room)).values_list("key", "phones")
            self._sheltered[room.pk] = {each for key, numbers in rows for each in (key, *numbers.splitlines())}
        return any(self._sheltered[room.pk] & {home.case_key, home.destination} for home, _answer in sending.homes)

    def _ends_nothing(self, sending: Sending) -> bool:
        """The end of one order is no reason to announce another that was never sent to anybody."""
        orders = [order for _home, answer in sending.homes for order in answer.orders]
        is_unannounced = bool(orders) and not any(order.key in self.announced.carriers for order in orders)
        return sending.told is None and is_unannounced

    def _find_carrier(self, concerned: Judged) -> PublicAlert | None:
        if any(self._adds_end(answer) for _home, answer in concerned):
            return self.announced.carriers.get(self.announced.current_key)
        found = (self.announced.carriers.get(order.key) for _home, answer in concerned for order in answer.orders)
        return max(filter(None, found), key=lambda each: self.announced.ranks[each.pk], default=None)

    def _prefer_latest(self, answer: Ruling) -> Ruling:
        """Of several orders that say the same, speak of the one that has news."""
        if len(answer.verdicts) < 2:
            return answer
        ending = self.announced.ending
        if ending and ending.key in answer.verdicts:
            answer = replace(answer, ended=ending)
        if answer.order is None:
            return answer
        holding = (self.announced.orders[key] for key, verdict in answer.verdicts.items() if verdict)
        same = [each for each in holding if each.instruction == answer.order.instruction and not each.ended_at]
        return replace(answer, order=max(same, key=self._rank_order))

    def _rank_order(self, order: Order) -> int:
        carrier = self.announced.carriers.get(order.key)
        return self.announced.ranks[carrier.pk] if carrier else -1

    def _sends_home(self, answer: Ruling) -> bool:
        has_left = answer.may_go_home or (answer.ended is not None and answer.ended.instruction == Instruction.LEAVE)
        return has_left and not answer.may_have_to_leave and (self._adds_end(answer) or not answer.orders)

    def _adds_end(self, answer: Ruling) -> bool:
        return answer.ended is not None and answer.ended is self.announced.ending

    def _build_key(self, answer: Ruling) -> str:
        sure = answer.order.instruction if answer.order else ""
        return "?".join([*(self._conditions[each.key] for each in answer.possible), sure])

    def _has_obstacle(self, home: Recipient, order: Order) -> bool:
        room = order.zone.room
        if room.pk not in self._obstacles:
            self._obstacles[room.pk] = Losses(room.situation), Confinements(room)
        return any(each.find(home.case_key, [home.destination], home.location) for each in self._obstacles[room.pk])

    @cached_property
    def _conditions(self) -> dict[str, str]:
        """A conditional message names the order's streets, and so changes with them."""
        rows = {
            key: [key, *(row.label for row in order.area.stretches)] for key, order in self.announced.orders.items()
        }
        kinds = {key: order.instruction for key, order in self.announced.orders.items()}
        return {key: f"{kinds[key]}-{zlib.crc32(repr(labels).encode()):x}" for key, labels in rows.items()}

    @cached_property
    def _detours(self) -> dict[str, str]:
        """By the key of an evacuation, while any shelter is under an order, a checksum of what it now says instead.

        It is empty if the evacuation's own shelter is not under one.
        """
        found = {}
        for key, alert in self.announced.latest.items():
            order = self.announced.orders[key]
            if order.instruction != Instruction.LEAVE or order.ended_at:
                continue
            foreseen = self.announced.foreseen_shelters.get(key, [])
            shelters = foreseen or list_real_shelters(alert.room.situation.territory)
            unsafe = [each for each in shelters if each.is_under_order and not each.closed_at]
            if not unsafe:
                continue
            found[key] = ""
            named = named_shelters.search(named_shelters.build_search_text(alert), shelters)
            if any(each in unsafe for each in named):
                steps = display.build_alert_text(alert, alert.texts[0], foreseen).steps
                found[key] = f"{zlib.crc32(repr(steps).encode()):x}"
        return found

    @cached_property
    def _dismissals(self) -> dict[str, list[str] | None]:
        cases = Case.objects.filter(outside_of__isnull=False, situation__closed_at=None)
        return dict(cases.values_list("key", "outside_of"))

    @cached_property
    def _gateway_rules(self) -> tuple[bool, bool]:
        return sms_queries.can_send_links(), sms_queries.can_mention_stop()

    @cached_property
    def _commune_slugs(self) -> dict[int, str]:
        ids = self.announced.list_reached_ids()
        return dict(Territory.objects.filter(pk__in=ids, level=Level.COMMUNE).order_by().values_list("pk", "slug"))


def get_call_name(number: str, subscriber_id: int) -> str:
    return f"{number} {subscriber_id}"
