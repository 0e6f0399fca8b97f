"""`boucle apikey create|revoke|list`: manage API keys. A secret is printed only once."""

from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.utils.translation import gettext as _

from boucle.commons.opendata import rules
from boucle.commons.opendata.actions import keys
from boucle.commons.opendata.models import ApiKey
from boucle.foundation.territories import queries as territories_queries


class Command(BaseCommand):
    help = "Manage the API keys that allow writing through /api/v1/."

    def add_arguments(self, parser: CommandParser) -> None:
        verbs = parser.add_subparsers(dest="verb", required=True)
        create = verbs.add_parser("create", help="create a key and print its secret, once")
        create.add_argument("name", help="who uses it")
        create.add_argument(
            "--territory", default="", metavar="CODE", help="territory where it can write; default: all"
        )
        create.add_argument("--per-hour", type=int, default=60, help="maximum writes per hour")
        revoke = verbs.add_parser("revoke", help="revoke a key")
        revoke.add_argument("name")
        verbs.add_parser("list", help="list the keys, without their secrets")

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            getattr(self, options["verb"])(options)
        except rules.ImportRefusedError as error:
            raise CommandError(str(error)) from None

    def create(self, options: dict[str, Any]) -> None:
        code = options["territory"]
        territory = territories_queries.find_by_code(code) or territories_queries.find_by_slug(code) if code else None
        if code and territory is None:
            raise CommandError(_("No territory has the code “%(code)s”.") % {"code": code})
        self.stdout.write(keys.create_key(name=options["name"], territory=territory, per_hour=options["per_hour"]))

    def revoke(self, options: dict[str, Any]) -> None:
        keys.revoke_key(name=options["name"])

    def list(self, options: dict[str, Any]) -> None:
        for key in ApiKey.objects.select_related("territory"):
            end = _("revoked") if key.revoked_at else _("%(n)s an hour") % {"n": key.per_hour}
            self.stdout.write(f"{key.name}\t{key.territory or '*'}\t{end}")
