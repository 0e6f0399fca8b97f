"""`boucle member EMAIL --territory CODE`: create a member, typically the first coordinator."""

import sys
from typing import Any

from django.contrib.auth import password_validation
from django.core.exceptions import ValidationError
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.core.validators import validate_email
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts import actions, rules
from boucle.foundation.accounts.enums import OBSERVER, Post, Right
from boucle.foundation.accounts.models import User
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory


class Command(BaseCommand):
    help = "Grant a scope on a territory, creating the account if needed."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("email", help="the member's email address")
        parser.add_argument("--territory", required=True, metavar="CODE", help="code or slug of the territory")
        parser.add_argument("--theme", metavar="SLUG", help="a referent's theme; default: all themes")
        parser.add_argument("--post", choices=[*Post.values, OBSERVER], default=Post.COORDINATOR, help="post held")
        parser.add_argument("--rights", default=",".join(Right.values), help="see,operate,decide,edit,export or fewer")
        parser.add_argument("--name", default="", help="name that colleagues see")
        parser.add_argument("--admin", action="store_true", help="also allow site-wide settings and backup downloads")
        parser.add_argument(
            "--password-stdin", action="store_true", help="read a password from standard input; default: emailed codes"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            validate_email(options["email"])
            offer = _build_offer(options)
            with transaction.atomic():
                user = _get_or_create_member(
                    options, sys.stdin.readline().rstrip("\r\n") if options["password_stdin"] else None
                )
                scope = actions.grant_scope(user=user, offer=offer)
                if options["admin"]:
                    actions.set_administrator(user=user, is_administrator=True)
        except ValidationError as error:
            raise CommandError(" ".join(error.messages)) from None
        self.stdout.write(f"{user.email} : {scope}")


def _build_offer(options: dict[str, Any]) -> rules.ScopeOffer:
    is_observer = options["post"] == OBSERVER
    words = [Right.SEE] if is_observer else options["rights"].split(",")
    return rules.ScopeOffer(
        territory=_get_territory(options["territory"]),
        theme=_get_theme(options["theme"]) if options["theme"] else None,
        post=Post.REFERENT if is_observer else Post(options["post"]),
        rights=frozenset(_parse_right(word) for word in words),
    )


def _get_territory(code: str) -> Territory:
    territory = Territory.objects.filter(code=code).first() or Territory.objects.filter(slug=code).first()
    if territory is None:
        raise CommandError(_("No territory has the code “%(code)s”.") % {"code": code})
    return territory


def _get_theme(slug: str) -> Theme:
    theme = Theme.objects.filter(slug=slug).first()
    if theme is None:
        raise CommandError(_("No theme is called “%(slug)s”.") % {"slug": slug})
    return theme


def _parse_right(word: str) -> Right:
    if word.strip() not in Right.values:
        known = ", ".join(Right.values)
        raise CommandError(
            _("“%(word)s” is not a right: choose among %(known)s.") % {"word": word.strip(), "known": known}
        )
    return Right(word.strip())


def _get_or_create_member(options: dict[str, Any], password: str | None) -> User:
    user = User.objects.filter(email=options["email"].lower()).first()
    if password is not None:
        password_validation.validate_password(password, user or User(email=options["email"], name=options["name"]))
    if user is None:
        return actions.create_member(email=options["email"], name=options["name"], password=password)
    if password is not None:
        actions.set_password(user=user, password=password)
    return user
