"""Compare an imported list of alert subscribers with the stored subscriptions, and warn about the differences."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence

from django.utils.translation import gettext as _

from boucle.during.crisis.alerts.subscribers import queries, rows
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.mutual_aid.register import parser, remarks
from boucle.foundation.core import person_names, phones, text
from boucle.foundation.files.cells.refusals import MOVED_OUT
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.models import Territory

MOVED = re.compile(rf"\b(demenag|a quitte la commune|n.habite plus|{MOVED_OUT})")


def list_warnings(
    accepted: Sequence[tuple[parser.ListedPerson, rows.Row]], listed: Sequence[rows.Row], territory: Territory
) -> Iterator[str]:
    outdated = _find_outdated(listed, territory)
    for person, row in accepted:
        warnings = []
        namesakes = outdated.get(person_names.build_name_key(person.name), ())
        if details := [shown for name, shown in namesakes if person_names.is_same(name, person.name)]:
            warning = _(
                "%(name)s (%(source)s): this name is also subscribed with %(details)s."
                " Delete these details if they are out of date."
            )
            warnings.append((warning, ", ".join(details)))
        if row.numbers and any(map(phones.is_mobile, row.refused)) and not any(map(phones.is_mobile, row.numbers)):
            warning = _(
                "%(name)s (%(source)s): no mobile number is kept from this row,"
                " so the landline %(details)s goes on the call list."
            )
            warnings.append((warning, phones.format_for_display(row.numbers[0], territory.country)))
        lines = (person.name, row.address, *person.remarks.splitlines())
        if line := next((each for each in lines if MOVED.search(text.fold(each))), ""):
            warning = _(
                "%(name)s (%(source)s): the row mentions a move (“%(details)s”). Check whether to keep this subscriber."
            )
            warnings.append((warning, line[:120]))
        yield from (warning % {**vars(person), "details": value} for warning, value in warnings)


def compare_with_stored(
    accepted: Sequence[tuple[parser.ListedPerson, rows.Row]], territory: Territory
) -> tuple[dict[int, str], list[str]]:
    """Return ({subscription id: language to change it to}, warnings).

    The warnings report each language that differs, and the stored landlines and remarks that the file no longer has.
    """
    read = reader.Reader(territory).read
    listed = defaultdict(list)
    for person, row in accepted:
        for destination in row.destinations:
            listed[(destination, read(row.address).key)].append((person, row))
    languages = {}
    warnings = []
    for stored in queries.select_subscribers(territory).exclude(channel=AlertChannel.PUSH):
        if not (household := listed.get((stored.destination, read(stored.address).key))):
            continue
        person, row = next((each for each in household if each[1].has_language), household[0])
        notes = {}
        if stored_only := _list_stored_only(stored, [each for _person, each in household], territory.country):
            notes[_("%(name)s (%(source)s): not in this row, and kept on the call list: %(details)s.")] = stored_only
        if row.language != stored.language:
            if row.has_language and stored.enrolled_by_id:
                languages[stored.pk] = row.language
                note = _("%(name)s (%(source)s): the language of their alerts changes (%(details)s).")
                notes[note] = [f"{stored.language} → {row.language}"]
            elif row.has_language:
                note = _("%(name)s (%(source)s): the language that they chose when signing up is kept (%(details)s).")
                notes[note] = [stored.language]
            else:
                note = _("%(name)s (%(source)s): the row gives no language, so theirs is kept (%(details)s).")
                notes[note] = [stored.language]
        warnings += [note % {**vars(person), "details": " ; ".join(values)} for note, values in notes.items()]
    return languages, list(dict.fromkeys(warnings))


def _list_stored_only(stored: AlertSubscriber, household: Sequence[rows.Row], country: str) -> list[str]:
    in_file = {each for row in household for each in (*row.numbers, *row.remarks)}
    return [
        *(phones.format_for_display(each, country) for each in stored.other_numbers if each not in in_file),
        *(line for line in stored.remarks.splitlines() if remarks.EARLIER_MARK.sub("", line) not in in_file),
    ]


def _find_outdated(listed: Sequence[rows.Row], territory: Territory) -> dict[str, list[tuple[str, str]]]:
    """Return the stored (name, contact details) that the imported list no longer has, by name key."""
    read = reader.Reader(territory).read
    in_file = {(each, read(row.address).key) for row in listed for each in (*row.destinations, *row.refused)}
    stored = queries.select_subscribers(territory).exclude(channel=AlertChannel.PUSH).exclude(name="")
    outdated = defaultdict(list)
    for name, destination, address in stored.values_list("name", "destination", "address"):
        if (destination, read(address).key) not in in_file:
            shown = phones.format_for_display(destination, territory.country)
            for each in {name, *name.split(", ")}:
                outdated[person_names.build_name_key(each)].append((each, f"{shown} ({address})" if address else shown))
    return outdated
