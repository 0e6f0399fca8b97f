"""Notify victims of a decision, and remind coordinators of the commune's deadlines."""

from datetime import timedelta

from django.conf import settings
from django.db import transaction
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.after.recovery import rules
from boucle.after.recovery.actions import files
from boucle.after.recovery.models import Notice, Recognition, VictimFile
from boucle.after.recovery.queries import deadlines, recoveries
from boucle.after.recovery.queries import files as queries
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.queries import list_nearest_coordinators
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language, use_language
from boucle.foundation.messages.actions.notifier import Addressee, Email, Notified, cancel_notifications, notify

BATCH_SIZE = 50  # households in one transaction, so that no form waits for the write lock
BATCHES_PER_PASS = 10
SMS_REPORT_DELAY = timedelta(days=7)  # by then a gateway has reported any failure, and the SMS is not yet purged
LAST_REMINDER_DAYS = 3


def send_link(*, file: VictimFile) -> Notified:
    with use_language(file.language or settings.LANGUAGE_CODE):
        text = _("%(place)s: your damage is on file. You must also declare it to your insurer.")
        text %= {"place": file.recovery.territory.name}
        return _notify(file, f"victim-link:{file.pk}:", f"{file.recovery} · {file}", text)


def send_due() -> int:
    """Notify those whom a decision has not reached yet, such as a household that declared after it."""
    count = 0
    decided = Recognition.objects.exclude(decision="").filter(recovery__closed_at=None)
    for recognition in decided.select_related("recovery__territory"):
        for _batch in range(BATCHES_PER_PASS):
            if not _select_waiting(recognition).exists():
                break
            count += send_batch(recognition=recognition)
    return count


@transaction.atomic
def send_batch(*, recognition: Recognition) -> int:
    files.lock(recognition.recovery)
    standing = next(each for each in deadlines.list_standings(recognition.recovery) if each.recognition == recognition)
    if not standing.recognition.decision:
        return 0
    waiting = list(queries.with_members(_select_waiting(recognition))[:BATCH_SIZE])
    for file in waiting:
        notice = file.notices.create(recognition=recognition)
        with use_language(file.language or settings.LANGUAGE_CODE):
            subject = f"{standing.recognition.get_decision_display()} · {recognition}"
            notified = _notify(file, f"{_build_prefix(recognition)}{notice.pk}", subject, standing.message)
        notice.email = next(iter(notified.emails), None)
        notice.sms = next(iter(notified.sms), None)
        notice.save()
    return len(waiting)


def start_again(*, recognition: Recognition) -> None:
    """The decision or its deadline changed, so what victims were told no longer holds."""
    cancel_notifications(prefix=_build_prefix(recognition))
    recognition.notices.all().delete()
    send_batch(recognition=recognition)


@transaction.atomic
@site_language()
def record_call(*, file: VictimFile, recognition: Recognition, user: User) -> None:
    rules.check_operate(file.recovery, user)
    files.lock(file.recovery)
    Notice.objects.update_or_create(file=file, recognition=recognition, defaults={"is_settled": True})
    files.add_note(file, _("Told of the decision: %(phenomenon)s.") % {"phenomenon": recognition}, user)


def settle_sms() -> int:
    sent = Notice.objects.filter(queries.HAS_SENT_SMS, sms__sent_at__lt=clock.now() - SMS_REPORT_DELAY)
    return sent.filter(is_settled=False).update(is_settled=True)


@site_language()
def remind_of_deadlines() -> None:
    """Write twice: when a deadline draws near, and in its last days."""
    for recovery in recoveries.select_recoveries().filter(closed_at=None):
        for each in deadlines.list_deadlines(recovery):
            if each.is_pressing and each.days_left >= 0:
                notify(
                    to=list_nearest_coordinators(recovery.territory_id),
                    key=f"deadline:{recovery.pk}:{each.code}:{each.due_on}:{each.days_left <= LAST_REMINDER_DAYS}",
                    territory=recovery.territory,
                    text=f"{each.recognition or recovery}. {each.sentence}",
                    path=reverse("recovery:procedures", args=[recovery.pk]),
                    email=Email(subject=each.sentence),
                )


def _select_waiting(recognition: Recognition) -> QuerySet[VictimFile]:
    return queries.select_victims(recognition).exclude(contact=None).exclude(notices__recognition=recognition)


def _build_prefix(recognition: Recognition) -> str:
    return f"recognition:{recognition.pk}:"


def _notify(file: VictimFile, key: str, subject: str, text: str) -> Notified:
    """Whoever declared gets the link of their own declaration. No message goes to the phone of the dead."""
    everybody = Notified()
    reached = {""}
    for each in sorted(file.members, key=lambda each: not each.is_declared):
        numbers = [] if each.is_deceased else each.household.phones.splitlines()
        phone = ", ".join(number for number in numbers if number not in reached)
        notified = notify(
            to=[Addressee(phone, None if each.email in reached else each.contact)],
            key=key,
            territory=file.recovery.territory,
            text=text,
            path=each.private_path,
            email=Email(subject=subject),
        )
        reached.update(numbers, [each.email])
        everybody.emails += notified.emails
        everybody.sms += notified.sms
    return everybody
