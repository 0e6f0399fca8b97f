"""`boucle sms`: connect the gateway's webhook, or send a test."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from boucle.foundation.core import phones
from boucle.foundation.sms import backends
from boucle.foundation.sms.actions import receive, send
from boucle.foundation.sms.backends.base import GatewayError
from boucle.foundation.territories import queries as territories_queries


class Command(BaseCommand):
    help = "Connect the SMS gateway to this site, or send a test SMS."

    def add_arguments(self, parser: ArgumentParser) -> None:
        choice = parser.add_mutually_exclusive_group(required=True)
        choice.add_argument(
            "--webhook", action="store_true", help="print the webhook URL, and register it where the gateway allows"
        )
        choice.add_argument("--test", metavar="NUMBER", help="send a test SMS to this mobile number")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            self.stdout.write(_register_webhook() if options["webhook"] else _send_test(options["test"]))
        except GatewayError as error:
            raise CommandError(str(error)) from error


def _register_webhook() -> str:
    is_registered = receive.register_webhook()
    note = _("The gateway now reports to this URL.") if is_registered else _("Give this URL to the gateway.")
    return f"{backends.build_webhook_url()}\n{note} {_('Keep it secret.')}"


def _send_test(number: str) -> str:
    territory = territories_queries.list_open_territories().first()
    country = territory.country if territory else "FR"
    if not phones.is_mobile(number, country):
        raise CommandError(_("Enter a complete mobile number."))
    text = _("Test message. There is nothing to do.")
    send.send_now(number=phones.to_e164(number, country), text=text, territory=territory, batch="test")
    return _("The gateway accepted the test. Check that the phone receives it.")
