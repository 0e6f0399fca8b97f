"""The state of a crisis in a few lines, for whoever takes over."""

from dataclasses import dataclass
from typing import NamedTuple

from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis.alerts import display
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.enums import CapMessageType
from boucle.during.crisis.models import PublicAlert, Room, SituationReport
from boucle.during.crisis.orders.decrees import queries as decrees_queries
from boucle.during.crisis.reports import queries as reports_queries
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.during.crisis.workspace.queries import Handover
from boucle.foundation.core import formatting


class Line(NamedTuple):
    title: str
    detail: str = ""
    url: str = ""
    icon: str = ""


@dataclass(frozen=True)
class Briefing:
    in_force: list[Line]  # alerts, orders and notices
    shelters: list[Line]
    report: Line

    @property
    def lines(self) -> list[Line]:
        return [*self.in_force, *self.shelters, self.report]


def load_briefing(room: Room, handover: Handover) -> Briefing:
    last = reports_queries.find_last_signed(room)
    shelters = shelters_queries.select_shelters(room).filter(closed_at=None)
    return Briefing(
        in_force=_list_in_force(room, handover),
        shelters=[
            Line(
                each.name,
                shelters_queries.format_occupancy(each),
                shelters_queries.build_url(each, room),
                "house",
            )
            for each in shelters
        ],
        report=_describe_report(room, last),
    )


def _list_in_force(room: Room, handover: Handover) -> list[Line]:
    alerts = [each for each in handover.alerts if each.type != CapMessageType.CANCEL]
    lines = [_describe_alert(each) for each in sorted(alerts, key=alerts_queries.rank)]
    for zone in alerts_queries.list_orders_without_alert(room, alerts):
        lines.append(Line(zone.title, "", reverse("crisis:zone", args=[room.pk, zone.pk]), "log-out"))
    for order in decrees_queries.select_in_force(room):
        until = (
            _("until %(when)s") % {"when": formatting.format_compact_datetime(order.ends_at)} if order.ends_at else ""
        )
        detail = " · ".join(filter(None, [order.subject, until]))
        url = reverse("crisis:order", args=[room.pk, order.pk])
        lines.append(Line(f"{order.get_kind_display()} {order.reference}", detail, url, "file-text"))
    for notice in handover.notices:
        route, args = ("crisis:signal", [room.pk, notice.signal_id]) if notice.signal_id else ("crisis:map", [room.pk])
        lines.append(Line(notice.contribution.title, "", reverse(route, args=args), "map"))
    return lines


def _describe_alert(alert: PublicAlert) -> Line:
    end = _("Expired on %(when)s, not lifted.") if alert.has_expired else _("Ends on %(when)s.")
    detail = f"{end % {'when': formatting.format_compact_datetime(alert.expires_at)}} {display.summarize(alert)}"
    return Line(alert.headline, detail, reverse("crisis:alert", args=[alert.room_id, alert.pk]), "megaphone")


def _describe_report(room: Room, last: SituationReport | None) -> Line:
    url = reverse("crisis:reports", args=[room.pk])
    if last is None or last.signed_at is None:
        return Line(_("No situation report is signed yet"), "", url, "scroll-text")
    title = _("Situation report %(number)s, signed on %(when)s") % {
        "number": last.number,
        "when": formatting.format_compact_datetime(last.signed_at),
    }
    following = (
        _("Next report: %(when)s") % {"when": formatting.format_compact_datetime(last.next_at)} if last.next_at else ""
    )
    return Line(title, following, url, "scroll-text")
