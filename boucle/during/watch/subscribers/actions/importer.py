"""Import subscribers from a town's spreadsheet, and report each row that could not be used."""

from collections import defaultdict
from collections.abc import Container, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, BinaryIO

from django.utils.translation import gettext as _

from boucle.during.exchange.register import matching, names, parser
from boucle.during.watch.enums import AlertChannel
from boucle.during.watch.subscribers import changes, consent, queries, refusals, rows
from boucle.during.watch.subscribers.actions import subscriptions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import phones
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import geocoder
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory


@dataclass
class ImportReport:
    added: int = 0
    known: int = 0  # people who were already subscribed
    skipped: list[str] = field(default_factory=list)  # these are also listed at the top of `warnings`
    warnings: list[str] = field(default_factory=list)
    columns: dict[str, str] = field(default_factory=dict)  # header → how it was read
    withdrawn: list[int] = field(default_factory=list)  # the ids of the subscriptions that a refusal ends
    languages: dict[int, str] = field(default_factory=dict)  # subscription id → corrected language


def import_subscribers(
    *, territory: Territory, user: User, file: BinaryIO, name: str, chosen: Mapping[str, str] | None = None
) -> ImportReport:
    """Enrol the people in a file, and unsubscribe those whose row now says that they refuse alerts.

    `chosen` maps a column's header to the meaning that staff selected for it. Raises NotAllowedError if the file cannot
    be read.
    """
    report, accepted = _select_rows_to_enrol(parser.parse_register(file, name, territory.country, chosen), territory)
    subscriptions.remove_subscribers(queries.select_subscribers(territory).filter(pk__in=report.withdrawn))
    for pk, language in report.languages.items():
        queries.select_subscribers(territory).filter(pk=pk).update(language=language)
    for person, row in accepted:
        _enrol_person(report, person, row, territory, user)
    return report


def preview_import(parsed: parser.ParsedRegister, territory: Territory) -> parser.ParsedRegister:
    """Return the people who would be enrolled from a parsed list, with warnings about the other rows."""
    report, accepted = _select_rows_to_enrol(parsed, territory)
    people = [_describe_row(person, row, territory.country) for person, row in accepted]
    return replace(
        parsed, people=people, skipped=[], warnings=report.warnings, call_warnings=[], columns=report.columns
    )


def _describe_row(person: parser.ListedPerson, row: rows.Row, country: str) -> parser.ListedPerson:
    """Return a copy of the person for the preview, with only the details that the import would save."""
    numbers = (each for each in person.phones if phones.to_e164(each, country) in row.numbers)
    return replace(person, address=row.address, phones=(*numbers, *row.emails), remarks="\n".join(row.remarks))


def _select_rows_to_enrol(
    parsed: parser.ParsedRegister, territory: Territory
) -> tuple[ImportReport, list[tuple[parser.ListedPerson, rows.Row]]]:
    consent_columns = _list_consent_columns(parsed)
    report = ImportReport(warnings=list(parsed.warnings), columns=_describe_columns(parsed, consent_columns))
    accepted = []
    listed, former = (
        [(person, rows.parse_row(person, territory.country, consent_columns)) for person in people]
        for people in (parsed.people, parsed.skipped)
    )
    for person, row in former:
        _report_excluded(report, person, row, territory)
    in_file = refusals.Refusals(listed, former)
    for person, row in listed:
        if row.refusal:
            _report_skipped(report, person, _("the row says “%(words)s”") % {"words": row.refusal})
            _report_existing_subscriptions(report, person, row.refused, territory, row.withdrawn)
            continue
        if source := in_file.find_withdrawal(person, row):
            _report_skipped(report, person, _("the refusal on %(source)s prevails") % {"source": source})
            _report_existing_subscriptions(report, person, row.destinations, territory)
            continue
        _report_existing_subscriptions(report, person, row.refused, territory, row.withdrawn)
        in_file.remove_refused(row)
        report.warnings += _format_problems(person, row)
        if any(map(queries.has_unsubscribed, row.destinations)):
            _report_skipped(report, person, _("they unsubscribed or were removed; enrol them by hand if they ask"))
        elif row.destinations:
            accepted.append((person, row))
            if any(map(sms_queries.has_opted_out, filter(phones.is_mobile, row.numbers))):
                report.warnings.append(_("%(name)s (%(source)s) replied STOP, and gets no SMS.") % vars(person))
        else:
            _report_skipped(report, person, _("no usable phone number or email address"))
    report.languages, differences = changes.compare_with_stored(accepted, territory)
    outdated = changes.list_warnings(accepted, [row for _person, row in listed], territory)
    sections = parsed.describe_sections(person for person, _row in accepted)
    report.warnings = [*report.skipped, *sections, *report.warnings, *outdated, *differences]
    return report, _number_namesakes(accepted, territory.country)


def _list_consent_columns(parsed: parser.ParsedRegister) -> list[str]:
    guessed = [each for each in consent.find_columns(parsed.people) if each not in parsed.chosen]
    return guessed + [each for each, role in parsed.chosen.items() if role == "consent"]


def _number_namesakes(
    accepted: list[tuple[parser.ListedPerson, rows.Row]], country: str
) -> list[tuple[parser.ListedPerson, rows.Row]]:
    """Add a suffix such as “(2)” to different people who have the same name and the same phone number or email.

    The call list then shows each of them.
    """
    profiles_by_key: dict[tuple[str, ...], list[matching.Profile]] = defaultdict(list)
    numbered = []
    for person, row in accepted:
        profile, rank = matching.build_profile(person, country), 0
        for destination in row.destinations:
            others = profiles_by_key[(destination, *names.build_key(person.name))]
            index = next((i for i, each in enumerate(others) if not profile.differs_in_file(each)), len(others))
            others += [profile] * (index == len(others))
            rank = max(rank, index)
        numbered.append((replace(person, name=f"{person.name[:72]} ({rank + 1})") if rank else person, row))
    return numbered


def _describe_columns(parsed: parser.ParsedRegister, consent_columns: list[str]) -> dict[str, str]:
    labels = {column: rows.describe_column(column, label) for column, label in parsed.columns.items()}
    return labels | dict.fromkeys(consent_columns, _("consent: only a clear yes enrols"))


def _format_problems(person: parser.ListedPerson, row: rows.Row) -> list[str]:
    return [_("%(name)s (%(source)s): %(problem)s.") % {**vars(person), "problem": each} for each in row.problems]


def _report_skipped(report: ImportReport, person: parser.ListedPerson, reason: str) -> None:
    report.skipped.append(_("%(name)s (%(source)s) was not enrolled: %(reason)s.") % {**vars(person), "reason": reason})


def _report_excluded(report: ImportReport, person: parser.ListedPerson, row: rows.Row, territory: Territory) -> None:
    _report_skipped(report, person, _("listed under “%(section)s”, among refusals or former entries") % vars(person))
    _report_existing_subscriptions(report, person, row.destinations, territory)


def _report_existing_subscriptions(
    report: ImportReport,
    person: parser.ListedPerson,
    destinations: list[str],
    territory: Territory,
    withdrawn: Container[str] = (),
) -> None:
    """Warn that a person who is not being enrolled already has subscriptions to some of `destinations`.

    `withdrawn` holds the numbers and email addresses at which the person clearly refuses alerts. Mark a subscription
    for removal only if its destination is in `withdrawn`, and staff enrolled it under this person's name alone.
    """
    removed, remaining = set(), set()
    for each in queries.select_subscribers(territory).filter(destination__in=destinations):
        if each.destination in withdrawn and each.enrolled_by_id and names.is_same(person.name, each.name):
            report.withdrawn.append(each.pk)
            removed.add(each.destination)
        else:
            remaining.add(each.destination)
    warnings = {
        _("%(name)s (%(source)s): this refusal ends their subscription with %(details)s."): removed,
        _(
            "%(name)s (%(source)s): still subscribed with %(details)s. Delete these details if nobody else uses them."
        ): remaining,
    }
    for warning, stored in warnings.items():
        if details := ", ".join(phones.format_for_display(each, territory.country) for each in sorted(stored)):
            report.warnings.append(warning % {**vars(person), "details": details})


def _enrol_person(
    report: ImportReport, person: parser.ListedPerson, row: rows.Row, territory: Territory, user: User
) -> None:
    """Subscribe each of a person's mobile numbers and email addresses.

    A person without a mobile is subscribed by their first landline. Their other landlines are saved for the call list.
    """
    mobiles = list(filter(phones.is_mobile, row.numbers))
    destinations = dict.fromkeys(mobiles, AlertChannel.SMS) or dict.fromkeys(row.numbers[:1], AlertChannel.CALL)
    landlines = [number for number in row.numbers if number not in destinations]
    place, lat, lon = _geocode_address(row.address, territory)
    shared: dict[str, Any] = {"name": person.name, "address": row.address, "language": row.language}
    shared |= {
        "territory": place,
        "lat": lat,
        "lon": lon,
        "other_numbers": landlines,
        "remarks": "\n".join(row.remarks),
    }
    is_new = [
        subscriptions.enrol(subscriptions.Details(channel=channel, destination=destination, **shared), user=user)
        for destination, channel in (destinations | dict.fromkeys(row.emails, AlertChannel.EMAIL)).items()
    ]
    report.added += any(is_new)
    report.known += not any(is_new)


def _geocode_address(address: str, territory: Territory) -> tuple[Territory, float | None, float | None]:
    if address and geocoder.has_addresses(territory) and (found := geocoder.geocode(address, inside=territory).only):
        return Territory.objects.get(pk=found.territory_id), found.lat, found.lon
    if "," in address and territory.level != Level.COMMUNE:
        candidates = territories_queries.search_places(address.rpartition(",")[2], inside=territory).candidates
        communes = [each.territory for each in candidates if each.is_inside and each.is_exact]
        if len(communes) == 1:
            return communes[0], None, None
    return territory, None, None
