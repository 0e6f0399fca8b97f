"""`boucle link EMAIL`: print a sign-in link, for when email is down."""

from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import actions, queries, rules
from boucle.foundation.accounts.models import User


class Command(BaseCommand):
    help = "Print a one-time sign-in link for a member, valid for a day."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("email", help="the member's email address")
        parser.add_argument(
            "--reset-second-factor", action="store_true", help="first remove the member's second factor; they are told"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        user = User.objects.filter(email=options["email"].strip().lower(), is_active=True).first()
        if user is None:
            raise CommandError(_("Nobody has an account with %(email)s.") % {"email": options["email"]})
        if options["reset_second_factor"]:
            actions.reset_second_factor(user=user, by=None)
        elif queries.select_with_second_factor().filter(pk=user.pk).exists():
            self.stderr.write(_("The link will ask for their second factor. If it is lost, add --reset-second-factor."))
        self.stdout.write(settings.ORIGIN + reverse("accounts:link", args=[rules.build_sign_in_secret(user)]))
