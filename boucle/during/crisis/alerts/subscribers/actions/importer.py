"""Import subscribers from a town's spreadsheet, and report each row that could not be used."""

from collections import defaultdict
from collections.abc import Container, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any

from django.utils.translation import gettext as _

from boucle.commons.imports import actions as imports_actions
from boucle.commons.imports import sheets
from boucle.commons.imports.report import Display, Outcome, Report
from boucle.during.crisis.alerts.subscribers import changes, consent, queries, refusals, rows
from boucle.during.crisis.alerts.subscribers.actions import subscriptions
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.mutual_aid.register import matching, parser
from boucle.during.mutual_aid.register.importer import PeopleImporter, attach_warnings
from boucle.foundation.accounts.models import User
from boucle.foundation.core import person_names, phones
from boucle.foundation.core.person_names import Name
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.territories.addresses import display, reader
from boucle.foundation.territories.addresses.values import Address
from boucle.foundation.territories.models import Territory

BATCH_SIZE = 250  # in one transaction, which a call for help may have to wait for


@dataclass
class Findings:
    """What the rows say about each other and about the stored subscriptions."""

    skipped: list[str] = field(default_factory=list)  # these are also listed at the top of `warnings`
    warnings: list[str] = field(default_factory=list)
    withdrawn: list[int] = field(default_factory=list)  # the ids of the subscriptions that a refusal ends
    languages: dict[int, str] = field(default_factory=dict)  # subscription id → corrected language


@dataclass
class Enrolment:
    """Saves subscribers in batches. One by one, each would build the audience of every alert in force."""

    user: User
    known: set[str]  # the destinations that have a subscription, saved or waiting
    waiting: dict[str, subscriptions.Details] = field(default_factory=dict)  # by destination
    created_ids: list[int] = field(default_factory=list)

    def find_same(self, details: subscriptions.Details) -> AlertSubscriber | None:
        if details.destination in self.waiting:
            self.flush()
        return subscriptions.find_same(details) if details.destination in self.known else None

    def add(self, details: subscriptions.Details) -> None:
        if details.destination in self.waiting or len(self.waiting) >= BATCH_SIZE:
            self.flush()
        self.known.add(details.destination)
        self.waiting[details.destination] = details

    def flush(self) -> None:
        if self.waiting:
            self.created_ids += subscriptions.enrol_all(self.waiting.values(), user=self.user)
        self.waiting.clear()


class SubscriberImporter(PeopleImporter):
    """Enrols the people in a file, and unsubscribes those whose row now says that they refuse alerts."""

    def describe_columns(self) -> dict[str, str]:
        labels = {column: rows.describe_column(column, label) for column, label in self.parsed.columns.items()}
        return labels | dict.fromkeys(_list_consent_columns(self.parsed), _("consent: only a clear yes enrols"))

    def list_targets(self, header: str) -> Mapping[str, Any]:
        return {**super().list_targets(header), "consent": _("consent: only a clear yes enrols")}

    def run(self, sheet: sheets.Sheet, *, is_dry_run: bool) -> Report[None]:
        parsed = self.parse_as_chosen()
        findings, accepted = _select_rows_to_enrol(parsed, self.territory)
        report = Report[None](changes_others=bool(findings.withdrawn))
        sources = {person.source for person, _row in accepted}
        for person in (each for each in parsed.skipped + parsed.people if each.source not in sources):
            report.add(person.line, Display(person.name), Outcome.LEFT_OUT, source=person.source)
        destinations = {each for _person, row in accepted for each in row.destinations}
        enrolment = Enrolment(self.user, queries.list_subscribed(destinations))
        if not is_dry_run:
            # Remembered, so that an older file does not enrol them again.
            subscriptions.unsubscribe(queries.select_subscribers(self.territory).filter(pk__in=findings.withdrawn))
            for pk, language in findings.languages.items():
                queries.select_subscribers(self.territory).filter(pk=pk).update(language=language)
            listed = queries.select_subscribers(self.territory).filter(destination__in=destinations)
            imports_actions.confirm(AlertSubscriber, listed.values_list("pk", flat=True))
        own_reader = reader.Reader(self.territory)
        seen: set[tuple[str, ...]] = set()
        for person, row in accepted:
            location = own_reader.read(row.address)
            wanted = _list_details(person, row, location, self.territory)
            keys = {(each.destination, location.key) for each in wanted}
            outcome = Outcome.KNOWN if keys <= seen else _foresee_outcome(wanted, findings, enrolment)
            seen |= keys
            numbers = (phones.format_for_display(each, self.territory.country) for each in row.numbers)
            details = [display.describe(location), *numbers, *row.emails, *row.remarks]
            report.add(
                person.line,
                Display(person.name, details, *(location.position or (None, None))),
                outcome,
                display.describe_doubt(location),
                source=person.source,
            )
            for each in () if is_dry_run else wanted:
                enrolment.add(each)
        enrolment.flush()
        report.saved_ids += enrolment.created_ids
        attach_warnings(report, findings.warnings)
        return report

    def remove(self, ids: Sequence[int]) -> None:
        subscriptions.remove_subscribers(queries.select_subscribers(self.territory).filter(pk__in=ids))


def _foresee_outcome(wanted: Sequence[subscriptions.Details], findings: Findings, enrolment: Enrolment) -> Outcome:
    outcome = Outcome.KNOWN
    for each in wanted:
        if (stored := enrolment.find_same(each)) is None:
            return Outcome.NEW
        added = {*each.other_numbers, *each.remarks.splitlines()} - {
            *stored.other_numbers,
            *stored.remarks.splitlines(),
        }
        if added or stored.pk in findings.languages or not subscriptions.has_name(stored, each.name):
            outcome = Outcome.UPDATED
    return outcome


def _select_rows_to_enrol(
    parsed: parser.ParsedRegister, territory: Territory
) -> tuple[Findings, list[tuple[parser.ListedPerson, rows.Row]]]:
    parse = partial(rows.parse_row, consent_columns=_list_consent_columns(parsed), language=territory.languages[0])
    findings = Findings(warnings=list(parsed.warnings))
    accepted = []
    listed, former = (
        [(person, parse(person, territory.country)) for person in people] for people in (parsed.people, parsed.skipped)
    )
    for person, row in former:
        _report_excluded(findings, person, row, territory)
    in_file = refusals.Refusals(listed, former)
    destinations = {each for _person, row in listed for each in row.destinations}
    unsubscribed = queries.list_unsubscribed(destinations)
    opted_out = sms_queries.list_opted_out(destinations)
    for person, row in listed:
        if row.refusal:
            _report_skipped(findings, person, _("the row says “%(words)s”") % {"words": row.refusal})
            _report_existing_subscriptions(findings, person, row.refused, territory, row.withdrawn)
            continue
        if source := in_file.find_withdrawal(person, row):
            _report_skipped(findings, person, _("the refusal on %(source)s prevails") % {"source": source})
            _report_existing_subscriptions(findings, person, row.destinations, territory)
            continue
        _report_existing_subscriptions(findings, person, row.refused, territory, row.withdrawn)
        in_file.remove_refused(row)
        findings.warnings += _format_problems(person, row)
        if unsubscribed.intersection(row.destinations):
            _report_skipped(findings, person, _("they unsubscribed or were removed; enrol them by hand if they ask"))
        elif row.destinations:
            accepted.append((person, row))
            if any(each in opted_out and phones.is_mobile(each) for each in row.numbers):
                findings.warnings.append(_("%(name)s (%(source)s) replied STOP, and gets no SMS.") % vars(person))
        else:
            _report_skipped(findings, person, _("no usable phone number or email address"))
    findings.languages, differences = changes.compare_with_stored(accepted, territory)
    outdated = changes.list_warnings(accepted, [row for _person, row in listed], territory)
    sections = parsed.describe_sections(person for person, _row in accepted)
    findings.warnings = [*findings.skipped, *sections, *findings.warnings, *outdated, *differences]
    return findings, _number_namesakes(accepted, reader.Reader(territory))


def _list_consent_columns(parsed: parser.ParsedRegister) -> list[str]:
    guessed = [each for each in consent.find_columns(parsed.people) if each not in parsed.chosen]
    return guessed + [each for each, role in parsed.chosen.items() if role == "consent"]


def _number_namesakes(
    accepted: list[tuple[parser.ListedPerson, rows.Row]], own_reader: reader.Reader
) -> list[tuple[parser.ListedPerson, rows.Row]]:
    """Add a suffix such as “(2)” to different people who have the same name and the same phone number or email.

    The call list then shows each of them.
    """
    profiles_by_key: dict[tuple[str, ...], list[matching.Profile]] = defaultdict(list)
    numbered = []
    for person, row in accepted:
        profile = matching.build_profile(person, own_reader)
        titles = sorted(Name(person.name).sexes)  # spouses need no number to tell them apart
        rank = 0
        for destination in row.destinations:
            others = profiles_by_key[(destination, person_names.build_name_key(person.name), *titles)]
            index = next((i for i, each in enumerate(others) if not profile.differs_in_file(each)), len(others))
            others += [profile] * (index == len(others))
            rank = max(rank, index)
        numbered.append((replace(person, name=f"{person.name[:72]} ({rank + 1})") if rank else person, row))
    return numbered


def _format_problems(person: parser.ListedPerson, row: rows.Row) -> list[str]:
    return [_("%(name)s (%(source)s): %(problem)s.") % {**vars(person), "problem": each} for each in row.problems]


def _report_skipped(findings: Findings, person: parser.ListedPerson, reason: str) -> None:
    findings.skipped.append(
        _("%(name)s (%(source)s) was not enrolled: %(reason)s.") % {**vars(person), "reason": reason}
    )


def _report_excluded(findings: Findings, person: parser.ListedPerson, row: rows.Row, territory: Territory) -> None:
    _report_skipped(findings, person, _("listed under “%(section)s”, among refusals or former entries") % vars(person))
    _report_existing_subscriptions(findings, person, row.destinations, territory)


def _report_existing_subscriptions(
    findings: Findings,
    person: parser.ListedPerson,
    destinations: list[str],
    territory: Territory,
    withdrawn: Container[str] = (),
) -> None:
    """Warn that a person who is not being enrolled already has subscriptions to some of `destinations`.

    `withdrawn` holds the numbers and email addresses at which the person clearly refuses alerts. Mark a subscription
    for removal only if its destination is in `withdrawn`, and staff enrolled it under this person's name alone.
    """
    if not destinations:
        return
    removed = set()
    remaining = set()
    for each in queries.select_subscribers(territory).filter(destination__in=destinations):
        if each.destination in withdrawn and each.enrolled_by_id and person_names.is_same(person.name, each.name):
            findings.withdrawn.append(each.pk)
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
            findings.warnings.append(warning % {**vars(person), "details": details})


def _list_details(
    person: parser.ListedPerson, row: rows.Row, location: Address, territory: Territory
) -> list[subscriptions.Details]:
    """Return a subscription for each of a person's mobile numbers and email addresses.

    A person without a mobile is subscribed by their first landline. Their other landlines are saved for the call list.
    """
    mobiles = list(filter(phones.is_mobile, row.numbers))
    destinations = dict.fromkeys(mobiles, AlertChannel.SMS) or dict.fromkeys(row.numbers[:1], AlertChannel.CALL)
    landlines = [number for number in row.numbers if number not in destinations]
    shared: dict[str, Any] = {"name": person.name, "location": location, "language": row.language}
    shared |= {
        "territory": reader.find_commune(location, territory),
        "other_numbers": landlines,
        "remarks": "\n".join(row.remarks),
    }
    return [
        subscriptions.Details(channel=channel, destination=destination, **shared)
        for destination, channel in (destinations | dict.fromkeys(row.emails, AlertChannel.EMAIL)).items()
    ]
