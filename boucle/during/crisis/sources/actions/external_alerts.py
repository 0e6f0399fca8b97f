"""Store, withdraw, expire and purge external CAP alerts."""

import copy
import uuid
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.during.crisis import actions
from boucle.during.crisis.enums import CapSeverity, CapStatus, Channel, Direction, Priority
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import ExternalAlert, Source
from boucle.during.crisis.signals import rooms
from boucle.during.crisis.sources import footprints, queries
from boucle.during.crisis.sources.engine import areas, cap
from boucle.foundation.core import clock
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import queries as territories_queries

DEFAULT_DURATION = timedelta(days=1)  # CAP lets the recipient choose when an alert without an expiry time ends
RETENTION = timedelta(days=30)  # for ended alerts that concern another place
MAX_ABSENCES = 2  # a feed that is being rebuilt may be empty once
LOGGED_SEVERITIES = (CapSeverity.EXTREME, CapSeverity.SEVERE, CapSeverity.MODERATE)


def list_known_versions(sources: Sequence[Source]) -> dict[str, str]:
    """Return {URL: hash of its feed entries} for the alerts that every one of these sources has already fetched."""
    known = [set(source.alerts.exclude(address="").values_list("address", "version")) for source in sources]
    return dict(set.intersection(*known)) if known else {}


@transaction.atomic
def reset_if_borders_changed(source: Source, footprint: areas.Footprint) -> None:
    """If the territory's shape has changed, make the next fetch read every alert again.

    An alert that did not concern the old shape may concern the new one.
    """
    digest = footprints.compute_digest(footprint)
    if digest != source.footprint_digest:
        source.footprint_digest = digest
        source.etag = ""
        source.modified = ""
        Source.objects.filter(pk=source.pk).update(footprint_digest=digest, etag="", modified="")
        source.alerts.filter(is_over=False).update(version="")


def save_alerts(*, source: Source, alerts: Sequence[tuple[str, cap.Alert | None]], versions: Mapping[str, str]) -> int:
    """Save (URL, alert) pairs and return how many are new.

    The oldest are saved first, so that an update finds the alert that it replaces.
    """
    footprint = footprints.load_footprint(source.territory)
    count = 0
    for url, alert in sorted(alerts, key=lambda each: (each[1] is not None, each[1] and each[1].sent_at)):
        if alert is None or alert.scope != "Public" or not alert.identifier:
            count += bool(url) and _save_placeholder(source, url)
        else:
            count += _save_alert(source=source, alert=alert, address=url, footprint=footprint)
    _detach_reused_urls(source, alerts)
    for url, version in versions.items():
        source.alerts.filter(address=url).update(version=version)
    return count


def _detach_reused_urls(source: Source, alerts: Sequence[tuple[str, cap.Alert | None]]) -> None:
    """Clear a stored alert's URL if that URL now serves another alert.

    Otherwise the old alert would seem to be still in the feed, and would never be withdrawn.
    """
    url_by_identifier = {
        fit(ExternalAlert, "identifier", alert.identifier): address
        for address, alert in alerts
        if address and alert and alert.identifier
    }
    if url_by_identifier:
        source.alerts.filter(address__in=set(url_by_identifier.values())).exclude(
            identifier__in=url_by_identifier
        ).update(address="", version="")


def _save_placeholder(source: Source, address: str) -> bool:
    """Record a URL that holds no public alert, so that it is not fetched again."""
    fields = {"address": address, "sent_at": clock.now(), "is_here": False, "is_over": True}
    ExternalAlert.objects.get_or_create(
        source=source, identifier=fit(ExternalAlert, "identifier", address), defaults=fields
    )
    return False


@transaction.atomic
def _save_alert(*, source: Source, alert: cap.Alert, address: str, footprint: areas.Footprint) -> bool:
    """Save an alert and return whether it is new. If an update reuses an identifier, the later version is kept."""
    identifier = fit(ExternalAlert, "identifier", alert.identifier)
    existing = ExternalAlert.objects.select_for_update().filter(source=source, identifier=identifier).first()
    fields = _build_alert_fields(alert, footprint)
    if existing is not None and not _supersedes(fields, existing):
        return False
    was_replaced = existing is not None and not existing.texts and existing.is_over
    was_here = existing is not None and existing.is_here
    record = copy.copy(existing) or ExternalAlert(source=source, identifier=identifier)
    for name, value in fields.items():
        setattr(record, name, value)
    record.address = address or record.address
    record.absences = 0
    record.received_at = clock.now()
    record.is_over = record.is_over or was_replaced
    ended = _end_referenced_alerts(source, alert)
    if not alert.infos:  # a cancellation may hold only references
        record.is_here = any(each.is_here for each in ended)
        record.texts, record.severity, record.area = next(
            ((each.texts, each.severity, each.area) for each in ended if each.texts), ([], record.severity, "")
        )
    record.save()
    if record.status == CapStatus.ACTUAL and (was_here or record.is_here or any(each.is_here for each in ended)):
        territories_actions.bump_revision(territory_id=source.territory_id)
        log_alert(source, record, record.sent_at)
        # The update itself is not logged, so log the end of the alert that it replaces.
        if record.severity not in LOGGED_SEVERITIES:
            for earlier in [*ended, *([existing] if existing and not existing.is_over else [])]:
                earlier.is_over = True
                if earlier.is_here:
                    log_alert(source, earlier, record.sent_at)
    return True


def _supersedes(fields: Mapping[str, Any], existing: ExternalAlert) -> bool:
    if existing.status == CapStatus.ACTUAL and fields["status"] != CapStatus.ACTUAL:
        return False
    if not existing.texts or fields["sent_at"] != existing.sent_at:
        return not existing.texts or bool(fields["sent_at"] > existing.sent_at)
    if fields["texts"] and (fields["is_here"], fields["codes"]) != (existing.is_here, existing.codes):  # new borders
        return not existing.is_over
    # Some issuers edit an alert without updating its date.
    return bool(fields["texts"]) and (
        any(fields[name] != getattr(existing, name) for name in ("severity", "texts", "expires_at"))
        or _list_period_ends(fields["periods"]) != _list_period_ends(existing.periods)
    )


def _list_period_ends(periods: Sequence[Mapping[str, Any]]) -> list[tuple[str, str]]:
    return [(each["severity"], each["expires_at"]) for each in periods]


def _end_referenced_alerts(source: Source, alert: cap.Alert) -> list[ExternalAlert]:
    """End and return the alerts that an update or cancellation references.

    An alert that has not arrived yet gets an ended placeholder row, so that it is never shown.
    """
    if alert.status != CapStatus.ACTUAL:  # a test or an exercise ends nothing real
        return []
    ended = []
    for each in alert.references if alert.type in ("Update", "Cancel") else ():
        if each.identifier == alert.identifier:
            continue
        placeholder = {
            "sender": fit(ExternalAlert, "sender", each.sender),
            "sent_at": each.sent_at or alert.sent_at,
            "is_here": False,
        }
        earlier = ExternalAlert.objects.get_or_create(
            source=source, identifier=fit(ExternalAlert, "identifier", each.identifier), defaults=placeholder
        )[0]
        earlier.is_over = True
        earlier.absences = 0
        earlier.save(update_fields=["is_over", "absences"])
        ended.append(earlier)
    return ended


def _build_alert_fields(alert: cap.Alert, footprint: areas.Footprint) -> dict[str, Any]:
    """Build an alert's fields from the info blocks that concern the territory. If none does, use all the blocks."""
    relevant = areas.filter_relevant_infos(alert.infos, footprint)
    infos = relevant or list(alert.infos)
    infos = [info for info in infos if not info.is_green] or infos
    merged = _merge_infos(infos, alert.sent_at)
    is_clear = bool(infos) and all(map(_is_all_clear, infos))
    return {
        **merged,
        "sender": fit(ExternalAlert, "sender", alert.sender),
        "status": alert.status[:8],
        "type": alert.type[:8],
        "sent_at": alert.sent_at,
        "periods": _build_periods(relevant, alert.sent_at),
        "is_here": bool(relevant),
        "is_over": alert.type not in queries.ACTIVE_TYPES or is_clear or merged["expires_at"] <= clock.now(),
    }


def _is_all_clear(info: cap.Info) -> bool:
    return info.is_green or "AllClear" in info.responses


def _build_periods(infos: Sequence[cap.Info], sent_at: datetime) -> list[dict[str, Any]]:
    """Split an alert whose info blocks have different times or severities into periods, and return their fields.

    Periods that have ended are left out. Return [] if all the blocks have the same times and severity.
    """
    groups: dict[object, list[cap.Info]] = defaultdict(list)
    for info in infos:
        if not _is_all_clear(info):
            groups[info.begins_at, info.expires_at, info.severity].append(info)
    periods = [_merge_infos(group, sent_at) for group in groups.values()] if len(groups) > 1 else []
    return [
        {**each, "expires_at": each["expires_at"].isoformat()} for each in periods if each["expires_at"] > clock.now()
    ]


def _merge_infos(infos: Sequence[cap.Info], sent_at: datetime) -> dict[str, Any]:
    ends = [info.expires_at or (info.begins_at or sent_at) + DEFAULT_DURATION for info in infos]
    descriptions = dict.fromkeys(area.description for info in infos for area in info.areas if area.description)
    severities = [info.severity for info in infos if info.severity in queries.SEVERITY_RANKS]
    return {
        "expires_at": max(ends, default=sent_at + DEFAULT_DURATION),
        "severity": min(severities, key=queries.SEVERITY_RANKS.__getitem__, default=CapSeverity.UNKNOWN),
        "texts": _merge_texts(infos, sent_at),
        "area": fit(ExternalAlert, "area", ", ".join(descriptions)),
        "shape": areas.build_geojson(infos),
        "codes": areas.list_territory_codes(infos),
        "phenomena": sorted({name for info in infos for name in info.phenomena}),
        "is_open_ended": not any(info.expires_at for info in infos),
    }


def _merge_texts(infos: Sequence[cap.Info], sent_at: datetime) -> list[dict[str, str]]:
    texts: dict[str, dict[str, str]] = {}
    for info in infos:
        content = {
            "event": info.event,
            "headline": info.headline or info.event,
            "description": info.description,
            "instruction": info.instruction,
            "sender": info.sender_name,
            "web": info.web if info.web.startswith(("http://", "https://")) else "",
        }
        known = texts.setdefault(info.language.lower(), dict.fromkeys(content, ""))
        for name, value in content.items():
            if value and value not in known[name]:
                separator = "\n" if name in ("description", "instruction") else " · "
                known[name] = value if not known[name] or name == "web" else f"{known[name]}{separator}{value}"
        begins = (info.begins_at or sent_at).isoformat()
        known["begins_at"] = min(known.get("begins_at", begins), begins)
    return [{"language": language, **content} for language, content in texts.items()]


@transaction.atomic
def withdraw_unlisted(*, source: Source, listed: Collection[str] | None) -> None:
    """End the alerts that have left their feed, and restore those that come back.

    `listed` holds the URLs and identifiers that the feed lists now. It is None if the feed has not changed since the
    previous poll.
    """
    current = source.alerts.filter(Q(is_over=False) | Q(absences__gt=0), expires_at__gt=clock.now())
    for alert in current.select_for_update():
        is_listed = not alert.absences if listed is None else alert.address in listed or alert.identifier in listed
        absences = 0 if is_listed else min(alert.absences + 1, MAX_ABSENCES)
        if absences == alert.absences:
            continue
        was_over = alert.is_over
        alert.absences = absences
        alert.is_over = absences == MAX_ABSENCES
        alert.save(update_fields=["absences", "is_over"])
        if alert.is_over != was_over and alert.is_here and alert.status == CapStatus.ACTUAL:
            territories_actions.bump_revision(territory_id=source.territory_id)
            log_alert(source, alert, clock.now())


def log_alert(source: Source, alert: ExternalAlert, at: datetime) -> None:
    """Write an alert, or its end, to the log of each real situation that it concerns.

    Situations that began after `at` are skipped.
    """
    if not alert.texts or alert.severity not in LOGGED_SEVERITIES:
        return
    inside = rooms.list_open_situations().filter(territories_queries.match_within([source.territory_id]))
    for situation in inside.filter(activated_at__lte=at).select_related("territory"):
        if situation.territory_id == source.territory_id or areas.is_stored_area_relevant(
            alert.shape, alert.codes, footprints.load_footprint(situation.territory)
        ):
            entries.create_entry(
                room=actions.get_or_create_room(situation), draft=_build_log_draft(alert, situation.pk, at)
            )


def _build_log_draft(alert: ExternalAlert, situation_id: int, at: datetime) -> entries.EntryDraft:
    with site_language():
        content = queries.localize_alert(alert)
        text = _("End of the alert: %(headline)s. %(area)s") if alert.is_over else _("Alert: %(headline)s. %(area)s")
    key = f"{situation_id} {alert.sender} {alert.identifier} {at} {alert.severity} {alert.is_over}"
    return entries.EntryDraft(
        text=text % {"headline": content.headline.rstrip("."), "area": content.area},
        uid=uuid.uuid5(uuid.NAMESPACE_URL, key),
        happened_at=at,
        direction=Direction.IN,
        channel=Channel.WEB,
        sender=content.sender,
        priority=Priority.URGENT if alert.severity in LOGGED_SEVERITIES[:2] else Priority.NORMAL,
    )


def expire_alerts() -> int:
    ended = ExternalAlert.objects.filter(is_over=False, expires_at__lte=clock.now())
    territory_ids = set(ended.filter(is_here=True).values_list("source__territory", flat=True))
    with transaction.atomic():
        count = ended.update(is_over=True)
        territory_ids |= _drop_ended_periods()
        if territory_ids:
            territories_actions.bump_revisions(territory_ids=territory_ids)
    return count


def _drop_ended_periods() -> set[int]:
    """Remove the ended periods from the alerts in force, and return the ids of the affected territories."""
    territory_ids = set()
    alerts = ExternalAlert.objects.filter(is_over=False).exclude(periods=[]).select_related("source")
    for alert in alerts.select_for_update(of=("self",)):
        remaining = [each for each in alert.periods if datetime.fromisoformat(each["expires_at"]) > clock.now()]
        if remaining != alert.periods:
            ExternalAlert.objects.filter(pk=alert.pk).update(periods=remaining, is_over=not remaining)
            territory_ids.add(alert.source.territory_id)
    return territory_ids


def purge_alerts() -> int:
    """Delete old, ended alerts that concern other places. A national feed lists thousands of them."""
    old = ExternalAlert.objects.filter(is_over=True, is_here=False, sent_at__lt=clock.now() - RETENTION)
    return old.delete()[0]
