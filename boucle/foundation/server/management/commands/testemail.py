"""`boucle testemail EMAIL`: send a test email and print the server's reply."""

from argparse import ArgumentParser
from typing import Any

from django.core.exceptions import ValidationError
from django.core.management.base import BaseCommand, CommandError
from django.core.validators import validate_email

from boucle.foundation.server import findings
from boucle.foundation.server.actions import mail_check
from boucle.foundation.server.queries import mail_server


class Command(BaseCommand):
    help = "Send a test email and print the mail server's response."
    requires_system_checks: list[str] = []  # mail works without a database

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("email", help="a mailbox that you can read")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            validate_email(options["email"])
            self.stdout.write(mail_check.send_test_email(to=options["email"]))
        except ValidationError as error:
            raise CommandError(" ".join(error.messages)) from None
        except mail_server.MailServerError as error:
            hint = findings.format_settings_hint(error.remedy)
            raise CommandError(f"{error.what}. {error.remedy}\n{hint}".strip()) from None
