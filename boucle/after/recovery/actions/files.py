"""Open, update, merge and close victims' files."""

from collections.abc import Mapping, Sequence
from typing import Any
from uuid import NAMESPACE_OID, UUID, uuid5

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.recovery import rules
from boucle.after.recovery.actions import erasure
from boucle.after.recovery.enums import SETTLED, Damage, Lodging
from boucle.after.recovery.models import File, Photo, Recovery
from boucle.after.recovery.queries import files as queries
from boucle.during.cases.actions import reports
from boucle.during.cases.enums import CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, formatting, phones
from boucle.foundation.core.actions import bulk_update
from boucle.foundation.core.attachments import Attachment
from boucle.foundation.core.columns import fit
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.lifecycle.actions.contact import RETAIN_INDEFINITELY
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.addresses import reader

DETAILS = ("name", "email", "phone", "street")  # of the contact; any other value is a column of the file
LODGING = ("lodging", "lodging_place", "lodging_until")
VERDICTS = ("is_checked", "has_news", "closed_at")
MERGED = ("case", "size", "tenure", "insurer", "owner", "next_step", "next_on", "language")


@transaction.atomic
def open_file(*, recovery: Recovery, form_key: UUID, values: Mapping[str, Any]) -> tuple[File, bool]:
    """Return the file, and whether it is new. One that resembles another is saved, with a question for staff."""
    lock(recovery)
    if known := recovery.files.filter(form_key=form_key).first():
        return known.merged_into or known, False
    file = File(recovery=recovery, form_key=form_key, opened_at=clock.acted_at())
    file.contact = Contact(purpose=Purpose.SUBSCRIBER, consent_at=clock.now(), keep_until=RETAIN_INDEFINITELY)
    _apply(file, values)
    return file, True


def open_from_case(*, recovery: Recovery, case: Case) -> None:
    values = describe_case(case) | {"case": case, "damage": Damage.UNINHABITABLE}
    file, is_new = open_file(recovery=recovery, form_key=derive_key("case", recovery.pk, case.pk), values=values)
    if is_new:
        add_note(file, site_gettext("Opened from the crisis’s list: this household cannot return."))


def follow_case(*, case: Case, report: reports.Report, **kwargs: Any) -> None:
    """Open the file of a household that is found unable to return once the recovery has started."""
    if not report.is_displaced:
        return
    for recovery in Recovery.objects.filter(situation=case.situation_id, territory=case.territory_id):
        if queries.select_cases(recovery).filter(pk=case.pk).exists():
            open_from_case(recovery=recovery, case=case)


def describe_case(case: Case) -> dict[str, Any]:
    phone = ", ".join(case.phones.splitlines())
    values = {
        "name": case.name,
        "street": case.address,
        "location": case.location,
        "phone": phone,
        "size": None if case.is_at_least else case.headcount or None,
    }
    if case.status != CaseStatus.ARRIVED:  # a shelter's register stays the record of who is there
        values["lodging_place"] = case.place
    return values


def follow_addresses(*, ids: Sequence[int], **kwargs: Any) -> None:
    """Give a new building key to the files of these contacts, whose addresses were read again."""
    files = list(File.objects.filter(contact__in=ids).select_related("contact"))
    for file in files:
        file.address_key = fit(File, "address_key", file.household.location.key)
    bulk_update(files, ["address_key"])


def derive_key(*origin: object) -> UUID:
    return uuid5(NAMESPACE_OID, " ".join(map(str, origin)))


@transaction.atomic
def update_file(*, file: File, user: User, seen: int | None, values: Mapping[str, Any], note: str = "") -> bool:
    """Save what staff entered. Return whether their page, which showed version `seen`, was up to date.

    If it was not, the file is neither checked nor closed, because they have not read its latest news.
    """
    rules.check_operate(file.recovery, user)
    file = reload(file)
    is_current = seen == file.version
    if not is_current:
        values = {name: value for name, value in values.items() if name not in VERDICTS}
    save_changes(file, values, note, user)
    return is_current


def save_changes(file: File, values: Mapping[str, Any], note: str, user: User | None = None) -> None:
    """Change a file that `reload` returned, and add its new state to the history."""
    before = _summarize(file)
    file.version += 1
    _apply(file, values)
    changes = [each for each in _summarize(file) if each not in before]
    add_note(file, "\n".join([note, *changes]).strip(), user)
    if user and file.is_checked:
        update_case(file, user)


@transaction.atomic
def merge_files(*, file: File, other: File, user: User) -> File:
    """Keep the older file. The newer one's answers replace its own, which go to the history. Both links still work."""
    rules.check_operate(file.recovery, user)
    kept, newer = sorted((reload(file), reload(other)), key=lambda each: each.pk)
    former = [getattr(kept.household, name) for name in DETAILS] + [kept.size, kept.insurer, *_summarize(kept)]
    note = site_gettext("File no. %(number)d is merged into this one, which read: %(former)s")
    note %= {"number": newer.pk, "former": " · ".join(map(str, filter(None, former)))}
    values = _combine(kept, newer)
    newer.notes.update(file=kept)
    newer.photos.update(file=kept)
    newer.notices.exclude(recognition__in=kept.notices.values("recognition")).update(file=kept)
    newer.merged.update(merged_into=kept)
    File.objects.filter(pk=newer.pk).update(merged_into=kept)
    erasure.empty_files(File.objects.filter(pk=newer.pk))
    save_changes(kept, values, note, user)
    return kept


@transaction.atomic
def add_photos(*, file: File, photos: Sequence[Attachment]) -> list[Attachment]:
    """Return those for which the file has no room."""
    room = max(0, rules.MAX_PHOTOS - reload(file).photos.count())
    Photo.objects.bulk_create(Photo(file=file, **vars(each)) for each in photos[:room])
    return list(photos[room:])


def add_note(file: File, text: str, user: User | None = None, *, is_from_household: bool = False) -> None:
    if text:
        file.notes.create(text=text, user=user, is_from_household=is_from_household, at=clock.acted_at())


def lock(recovery: Recovery) -> None:
    """Writes are serialised by recovery, so that two declarations for one address see each other."""
    list(Recovery.objects.select_for_update().filter(pk=recovery.pk))


def reload(file: File) -> File:
    lock(file.recovery)
    current = file.recovery.files.select_related("contact").filter(pk=file.pk).first()
    if current is None or current.contact is None:
        raise NotAllowedError(_("This file has been merged or erased."))
    return current


def update_case(file: File, user: User) -> None:
    """The crisis's list must not say "may go home" of a household whose home is unfit."""
    is_displaced = file.damage == Damage.UNINHABITABLE and file.lodging != Lodging.RETURNED
    if file.case and not file.case.continued_as_id and file.case.is_displaced != is_displaced:
        report = reports.Report(source=StatusSource.STAFF, user=user, is_displaced=is_displaced)
        reports.record(case=file.case, report=report)


def _apply(file: File, values: Mapping[str, Any]) -> None:
    has_moved = file.lodging and values.get("lodging", file.lodging) != file.lodging
    if has_moved:  # the place and the date were those of the former lodging
        file.lodging_place = ""
        file.lodging_until = None
    for name in values.keys() - {*DETAILS, "location"}:
        setattr(file, name, values[name])
    if file.lodging in (Lodging.NOWHERE, Lodging.HOME, *SETTLED):
        file.lodging_until = None
    if file.lodging in (Lodging.HOME, Lodging.RETURNED):
        file.lodging_place = ""
    if values.keys() & DETAILS:
        _apply_details(file, values)
    file.save()


def _apply_details(file: File, values: Mapping[str, Any]) -> None:
    commune = file.recovery.territory
    contact = file.household
    former_channels = (contact.phone, contact.email)
    for name in values.keys() & DETAILS:
        setattr(contact, name, fit(Contact, name, values[name]))
    if "street" in values:
        address = values.get("location") or reader.read_address(contact.street, commune)
        contact.location = address._replace(words=contact.street)
    contact.phone = phones.format_for_display(contact.phone, phones.get_region(commune.country, commune.code))
    contact.save()
    if file.pk and (contact.phone, contact.email) != former_channels:
        file.notices.filter(is_settled=False).delete()  # the worker notifies them again, where they now are
    key = fit(File, "address_key", contact.location.key)
    if not file.pk or key != file.address_key:
        file.address_key = key
        file.may_be_duplicate = queries.select_lookalikes(file).filter(recovery=file.recovery).exists()


def _combine(kept: File, newer: File) -> dict[str, Any]:
    values = {name: getattr(newer, name) or getattr(kept, name) for name in MERGED}
    values |= {name: getattr(newer.household, name) or getattr(kept.household, name) for name in DETAILS}
    values |= {name: getattr(newer if newer.lodging else kept, name) for name in LODGING}
    if kept.address_key == newer.address_key:  # the longer one may give the flat
        values["street"] = max(kept.household.street, newer.household.street, key=len)
    values["location"] = (newer if values["street"] == newer.household.street else kept).household.location
    has_other_lookalike = queries.select_lookalikes(kept).filter(recovery=kept.recovery).exclude(pk=newer.pk).exists()
    return values | {
        "damage": max(kept.damage, newer.damage, key=Damage.values.index),
        "description": "\n".join(dict.fromkeys([kept.description, newer.description])).strip(),
        "needs": list(dict.fromkeys([*kept.needs, *newer.needs])),
        "recognition": kept.recognition if kept.recognition_id == newer.recognition_id else None,
        "is_checked": kept.is_checked and newer.is_checked,
        "may_be_duplicate": kept.may_be_duplicate and has_other_lookalike,
        "has_news": kept.has_news or newer.has_news,
        "closed_at": None,
    }


@site_language()
def _summarize(file: File) -> list[str]:
    lodging = [file.get_lodging_display(), file.lodging_place, formatting.format_date(file.lodging_until)]
    parts = [[file.get_damage_display()], lodging, [file.need_labels], [file.step_label]]
    if file.is_checked or file.closed_at:
        parts.append([file.progress_label])
    return [", ".join(filter(None, each)) for each in parts if any(each)]
