"""`boucle undelivered`: list, retry or discard failed emails."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import formatting, wakeup
from boucle.foundation.messages import actions, queries
from boucle.foundation.messages.actions import outcome
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail


class Command(BaseCommand):
    help = "List undelivered emails without their recipients; retry or delete them."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("numbers", nargs="*", type=int, metavar="NUMBER", help="these emails only")
        choice = parser.add_mutually_exclusive_group()
        choice.add_argument("--again", action="store_true", help="retry them now")
        choice.add_argument("--drop", action="store_true", help="give up and erase their content")

    def handle(self, *args: Any, **options: Any) -> None:
        emails = queries.list_failed_emails()
        numbers = set(options["numbers"])
        if numbers:
            emails = emails.filter(pk__in=numbers)
            unknown = numbers - set(emails.values_list("pk", flat=True))
            if unknown:
                params = {"numbers": ", ".join(map(str, sorted(unknown)))}
                raise CommandError(_("No blocked email has the number %(numbers)s.") % params)
        if not emails:
            self.stdout.write(_("All emails are being sent."))
        elif options["again"]:
            self.retry(emails)
        elif options["drop"]:
            count = outcome.discard_emails(emails)
            self.stdout.write(
                ngettext("%(count)d email dropped.", "%(count)d emails dropped.", count) % {"count": count}
            )
        else:
            for email in emails:
                self.stdout.write(_format_failure(email))
            self.stdout.write(_("Once the cause is fixed: boucle undelivered --again. To discard them: --drop"))

    def retry(self, emails: QuerySet[OutgoingEmail]) -> None:
        count = actions.retry_emails(emails)
        message = ngettext(
            "%(count)d email will be sent as soon as the mail server accepts it.",
            "%(count)d emails will be sent as soon as the mail server accepts them.",
            count,
        )
        self.stdout.write(message % {"count": count})
        wakeup.wake_workers()


def _format_failure(email: OutgoingEmail) -> str:
    # Never include the recipient.
    reference = email.context.get("reference", "")
    params = {
        "number": email.pk,
        "written": formatting.format_numeric_datetime(email.created_at),
        "what": f"{Template(email.template).label} {reference}".strip(),
        "why": email.get_error_type_display(),
        "error": email.error,
        "next": _("next try: %(date)s") % {"date": formatting.format_numeric_datetime(email.next_at)}
        if email.next_at
        else _("no further attempts"),
    }
    return _("%(number)d  %(written)s  %(what)s: %(why)s (%(error)s); %(next)s") % params
