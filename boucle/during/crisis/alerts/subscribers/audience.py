"""Decide who is sent an alert that gives no order, and in which language.

A subscriber is left out only if their address shows that they are outside the alert's area, or must leave.
"""

from dataclasses import replace
from functools import cached_property

from boucle.during.crisis.alerts import display, translations
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.alerts.subscribers import deliveries
from boucle.during.crisis.alerts.subscribers.recipients import Recipient, list_reached_ids
from boucle.during.crisis.enums import CapMessageType
from boucle.during.crisis.instructions import areas, engine
from boucle.during.crisis.instructions import queries as instructions_queries
from boucle.during.crisis.models import PublicAlert
from boucle.foundation.territories.addresses.areas import Verdict
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory


class VersionAudience:
    """Whom one version of an alert is for."""

    def __init__(self, alert: PublicAlert) -> None:
        places = [commune.pk for commune in alert.communes.all()] or [alert.room.situation.territory_id]
        self.territory_ids = list_reached_ids(places)
        self.area = areas.build_alert_area(alert)

    def includes(self, recipient: Recipient) -> bool:
        return recipient.territory_id in self.territory_ids and self.judge(recipient) is not False

    def judge(self, recipient: Recipient) -> Verdict:
        """Whoever subscribed to a commune gets its general alerts, wherever they live."""
        is_general = self.area.drawing is None and not self.area.stretches
        return is_general or self.area.contains(recipient.location)


class Audience:
    """The recipients and texts of an alert.

    A cancellation also goes to the areas of the alert's earlier versions, and to whoever was sent one.
    """

    def __init__(self, alert: PublicAlert) -> None:
        is_end = alert.type == CapMessageType.CANCEL
        earlier = alerts_queries.list_predecessors(alert)
        self.alert = alert
        self.area = VersionAudience(alert)
        self.earlier_areas = list(map(VersionAudience, earlier))
        self.areas = [self.area, *self.earlier_areas] if is_end else [self.area]
        self.told = set().union(*map(deliveries.list_destinations, earlier)) if is_end else set()
        self.spares_evacuees = bool(alert.exclusions) or alerts_queries.says_to_stay(alert)
        self._texts: dict[str, display.AlertText] = {}

    def includes(self, recipient: Recipient) -> bool:
        return self.covers(recipient) and not self.leaves_out(recipient)

    def covers(self, recipient: Recipient) -> bool:
        was_told = recipient.destination in self.told and recipient.territory_id in self.area.territory_ids
        return was_told or any(area.includes(recipient) for area in self.areas)

    def leaves_out(self, recipient: Recipient) -> bool:
        if not self.spares_evacuees:
            return False
        answer = engine.decide(recipient.location, self._orders)
        return any(map(answer.is_inside, self._spared_keys))

    def get_text(self, language: str, territory_id: int | None = None) -> display.AlertText:
        """Return the text in this language. For a subscriber of a commune, its link leads to that commune's page."""
        if language not in self._texts:
            self._texts[language] = display.build_alert_text(self.alert, translations.complete(self.alert, language))
        text = self._texts[language]
        slug = self._commune_slugs.get(territory_id or 0)
        return replace(text, local_address=display.build_page_url(slug)) if slug else text

    @cached_property
    def _orders(self) -> engine.Orders:
        return instructions_queries.load_orders(self.alert.room.situation, has_alerts=True)

    @cached_property
    def _spared_keys(self) -> list[str]:
        """An earlier release did not record which order an exclusion stands for."""
        leaving = (each for each in self._orders.in_force if each.instruction == engine.Instruction.LEAVE)
        keys = [each.key for each in leaving if each.alert not in (self.alert, self.alert.follows) or each.zone]
        chosen = {each.get("order") for each in self.alert.exclusions}
        spares_all = None in chosen or alerts_queries.says_to_stay(self.alert)
        return [key for key in keys if spares_all or key in chosen]

    @cached_property
    def _commune_slugs(self) -> dict[int, str]:
        communes = Territory.objects.filter(pk__in=self.area.territory_ids, level=Level.COMMUNE)
        return dict(communes.order_by().values_list("pk", "slug"))
