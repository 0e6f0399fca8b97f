"""Which alerts there are: of a room, and in force for the public of a territory."""

from collections.abc import Sequence
from datetime import timedelta
from uuid import UUID, uuid5

from django.db.models import Exists, OuterRef, Q, QuerySet

from boucle.during.watch.alerts.engine import areas
from boucle.during.watch.enums import CapMessageType, CapStatus
from boucle.during.watch.models import LogEntry, PublicAlert, Room
from boucle.foundation.core import clock, tiles
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.models import Outline, Territory, Within

TOLD_FOR = timedelta(days=7)  # how long the feed still has an alert that is over
MOST_TOLD = 50
FOLLOWERS = PublicAlert.objects.filter(follows=OuterRef("pk"), sent_at__isnull=False)
COMMUNES = PublicAlert.communes.through.objects.filter(publicalert=OuterRef("pk"))


def list_room_alerts(room: Room) -> list[PublicAlert]:
    """All of them, the newest first; `is_followed`: another one stands in its place."""
    alerts = room.alerts.annotate(is_followed=Exists(FOLLOWERS)).select_related("written_by", "approved_by")
    return list(alerts.prefetch_related("communes"))


def find_alert(room: Room, number: int) -> PublicAlert | None:
    alerts = room.alerts.annotate(is_followed=Exists(FOLLOWERS)).select_related("written_by", "approved_by", "follows")
    return alerts.filter(pk=number).first()


def list_public(place: Territory) -> QuerySet[PublicAlert]:
    """Everything that the public of a territory was ever told, the newest first. Nothing of an exercise is there."""
    inside = Within.objects.filter(outside=place).values("inside")
    around = Within.objects.filter(inside=place).values("outside")
    whole = Q(room__situation__territory__in=inside) | Q(room__situation__territory__in=around)
    alerts = PublicAlert.objects.filter(
        Exists(COMMUNES.filter(territory__in=inside)) | (~Exists(COMMUNES) & whole),
        status=CapStatus.ACTUAL,
        sent_at__isnull=False,
        room__situation__nature__in=PUBLIC_NATURES,
    )
    alerts = alerts.select_related("room__situation__territory")
    return alerts.prefetch_related("communes").order_by("-sent_at", "-id")


def list_going_on(place: Territory) -> list[PublicAlert]:
    """In force now, and ends that were told lately. Only its expiry or a Cancel ends an alert, as in the CAP feed."""
    return list(list_public(place).filter(~Exists(FOLLOWERS), expires_at__gt=clock.now()))


def list_told(place: Territory) -> list[PublicAlert]:
    """For programs: what was sent, updates and ends too, until a week after it is over."""
    return list(list_public(place).filter(expires_at__gt=clock.now() - TOLD_FOR)[:MOST_TOLD])


def find_public(uid: UUID) -> PublicAlert | None:
    alerts = PublicAlert.objects.filter(
        uid=uid, status=CapStatus.ACTUAL, sent_at__isnull=False, room__situation__nature__in=PUBLIC_NATURES
    )
    return alerts.select_related("room__situation__territory").first()


def list_earlier(alert: PublicAlert) -> Sequence[PublicAlert]:
    """Those that it follows, the latest first."""
    found: list[PublicAlert] = []
    before = alert.follows
    while before is not None:
        found.append(before)
        before = before.follows
    return found


def is_in_force(alert: PublicAlert) -> bool:
    """For an alert of a list, which says whether it is followed."""
    is_followed = getattr(alert, "is_followed", False)
    is_told = alert.sent_at is not None and alert.type != CapMessageType.CANCEL
    return is_told and not is_followed and alert.expires_at > clock.now()


def find_reminder(alert: PublicAlert) -> LogEntry | None:
    """The line of the log that asks who renews it, while nobody answered."""
    return LogEntry.objects.filter(uid=name_reminder(alert), settled_by=None).first()


def name_reminder(alert: PublicAlert) -> UUID:
    """Asked once, whoever asks."""
    return uuid5(alert.uid, "reminder")


def list_touched(place: Territory, circle: areas.Circle) -> list[Territory]:
    """The communes of a territory that a circle reaches: by their border, else by their middle and their size."""
    members = list(territories.members(place))
    drawn = Outline.objects.in_bulk([member.pk for member in members])
    metres = circle.kilometres * 1000

    def is_touched(commune: Territory) -> bool:
        if commune.pk in drawn:
            return outlines.metres_to(drawn[commune.pk].geometry, circle.lat, circle.lon) <= metres
        away = tiles.distance(circle.lat, circle.lon, commune.lat or 0, commune.lon or 0)
        return away <= metres + (commune.radius or 0)

    return [member for member in members if is_touched(member)]
