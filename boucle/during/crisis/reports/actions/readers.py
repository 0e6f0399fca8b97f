"""Manage the readers (email recipients) of a territory's situation reports, and their signed links."""

from dataclasses import dataclass
from datetime import timedelta

from django.db import transaction
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis import rules
from boucle.during.crisis.models import Reader, Room, SituationReport
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text, tokens
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.territories.models import Territory

RETENTION = timedelta(days=400)  # counted from the last report sent, or the last review of the list
MAX_READERS = 200
SIGNER = tokens.TokenSigner("boucle.watch.reader")


@dataclass(frozen=True)
class ReaderLink:
    reader: Reader
    report: SituationReport


def select_readers(territory: Territory) -> QuerySet[Reader]:
    return Reader.objects.filter(territory=territory).select_related("contact")


def select_recipients(room: Room, *, is_exercise: bool) -> QuerySet[Reader]:
    """Return the readers of a report; for an exercise, only those who opted in."""
    found = select_readers(room.situation.territory)
    return found.filter(is_for_exercises=True) if is_exercise else found


@transaction.atomic
def add_reader(
    *, territory: Territory, user: User, function: str, email: str, is_for_exercises: bool, phone: str = ""
) -> Reader:
    """Add a reader. Raises NotAllowedError if the email address is already listed or the list is full."""
    rules.check_manage(territory, user)
    Territory.objects.select_for_update(of=("self",)).get(pk=territory.pk)  # a form submitted twice waits here
    existing = select_readers(territory)
    if existing.filter(contact__email__iexact=email).exists():
        raise NotAllowedError(_("This address is on the list already."))
    if existing.count() >= MAX_READERS:
        raise NotAllowedError(_("The list is full: %(limit)d recipients. Remove some first.") % {"limit": MAX_READERS})
    contact = Contact.objects.create(
        purpose=Purpose.SUBSCRIBER,
        email=email,
        phone=phone,
        consent_at=clock.now(),
        keep_until=clock.today() + RETENTION,
    )
    cleaned_function = text.clean_line(function)
    return Reader.objects.create(
        territory=territory, function=cleaned_function, contact=contact, is_for_exercises=is_for_exercises
    )


@transaction.atomic
def confirm_readers(*, territory: Territory, user: User) -> int:
    """Record that staff reviewed the readers, which postpones the purge of their addresses. Return their number."""
    rules.check_manage(territory, user)
    return extend_retention(select_readers(territory))


def extend_retention(readers: QuerySet[Reader]) -> int:
    return Contact.objects.filter(pk__in=readers.values("contact")).update(keep_until=clock.today() + RETENTION)


@transaction.atomic
def remove_reader(*, reader: Reader, user: User) -> None:
    rules.check_manage(reader.territory, user)
    delete_reader(reader=reader)


@transaction.atomic
def delete_reader(*, reader: Reader) -> None:
    """Delete a reader with their contact and emails, which invalidates their links."""
    columns.delete(Contact.objects.filter(pk=reader.contact_id))


def sign_token(reader: Reader, report: SituationReport) -> str:
    """Return a reader's signed token. It never expires, but stops working when the reader is removed."""
    return SIGNER.sign(f"{reader.pk}-{report.pk}")


def build_report_url(reader: Reader, report: SituationReport) -> str:
    return reverse("crisis:read_report", args=[sign_token(reader, report)])


def resolve_token(token: str) -> ReaderLink | None:
    reader, _sign, report = SIGNER.unsign(token).partition("-")
    if not reader:
        return None
    found = Reader.objects.select_related("contact", "territory").filter(pk=reader).first()
    signed = SituationReport.objects.exclude(signed_at=None).select_related(
        "room__situation__territory", "written_by", "signed_by"
    )
    signed_report = signed.filter(pk=report).first()
    return ReaderLink(found, signed_report) if found and signed_report else None
