"""Who gets the reports of a territory by mail: kept as long as they are written to, or until they leave."""

from dataclasses import dataclass
from datetime import timedelta

from django.db import transaction
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.watch.models import Reader, Room, SituationReport
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, tokens
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.territories.models import Territory

KEPT = timedelta(days=400)  # after the last report that was sent to them, or the last check of the list
MOST = 200
SIGNER = tokens.TokenSigner("boucle.watch.reader")


@dataclass(frozen=True)
class Opened:
    """What the link of a letter opens."""

    reader: Reader
    report: SituationReport


def select_readers(territory: Territory) -> QuerySet[Reader]:
    return Reader.objects.filter(territory=territory).select_related("contact")


def select_recipients(room: Room, *, is_exercise: bool) -> QuerySet[Reader]:
    """Whoever takes part in no exercise hears of none."""
    found = select_readers(room.situation.territory)
    return found.filter(is_for_exercises=True) if is_exercise else found


@transaction.atomic
def add_reader(
    *, territory: Territory, user: User, function: str, email: str, is_for_exercises: bool, phone: str = ""
) -> Reader:
    """Raises NotPossible for an address that is on the list already."""
    check_keep_list(territory, user)
    Territory.objects.select_for_update(of=("self",)).get(pk=territory.pk)  # sent twice, they are one reader
    there = select_readers(territory)
    if there.filter(contact__email__iexact=email).exists():
        raise NotPossible(_("This address is on the list already."))
    if there.count() >= MOST:
        raise NotPossible(_("The list is full: %(most)d readers. Take some off first.") % {"most": MOST})
    contact = Contact.objects.create(
        purpose=Purpose.SUBSCRIBER, email=email, phone=phone, consent_at=clock.now(), keep_until=clock.today() + KEPT
    )
    named = texts.clean_line(function)
    return Reader.objects.create(
        territory=territory, function=named, contact=contact, is_for_exercises=is_for_exercises
    )


@transaction.atomic
def keep_readers(*, territory: Territory, user: User) -> int:
    """Somebody read the list again: it is still right. Gives how many are on it."""
    check_keep_list(territory, user)
    return renew_readers(select_readers(territory))


def renew_readers(readers: QuerySet[Reader]) -> int:
    return Contact.objects.filter(pk__in=readers.values("contact")).update(keep_until=clock.today() + KEPT)


@transaction.atomic
def remove_reader(*, reader: Reader, user: User) -> None:
    check_keep_list(reader.territory, user)
    forget_reader(reader=reader)


@transaction.atomic
def forget_reader(*, reader: Reader) -> None:
    """Deletes the address, and with it its letters: the links of those open nothing any more."""
    Contact.objects.filter(pk=reader.contact_id).delete()


def check_keep_list(territory: Territory, user: User) -> None:
    """Raises PermissionDenied for whoever does not decide on everything there."""
    accounts.check(user, Right.DECIDE, territory_id=territory.pk, theme_id=None)


def make_token(reader: Reader, report: SituationReport) -> str:
    """Signed, without an end: it opens nothing once the reader has left."""
    return SIGNER.sign(f"{reader.pk}-{report.pk}")


def make_link(reader: Reader, report: SituationReport) -> str:
    """The address by which a reader opens a report without an account."""
    return reverse("watch:read_report", args=[make_token(reader, report)])


def open_link(token: str) -> Opened | None:
    """None for a link that is forged, or of somebody who has left."""
    reader, _sign, report = SIGNER.unsign(token).partition("-")
    if not reader:
        return None
    found = Reader.objects.select_related("contact", "territory").filter(pk=reader).first()
    shown = SituationReport.objects.exclude(signed_at=None).select_related(
        "room__situation__territory", "written_by", "signed_by"
    )
    opened = shown.filter(pk=report).first()
    return Opened(found, opened) if found and opened else None
