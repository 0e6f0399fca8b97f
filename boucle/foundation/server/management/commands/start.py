"""`boucle start`: set up the site if needed, then serve it."""

import multiprocessing
import socket
import sys
import threading
import time
from argparse import ArgumentParser
from typing import Any

from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.core.validators import validate_email
from django.db import connections
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules
from boucle.foundation.core import progress
from boucle.foundation.server import supervisor
from boucle.foundation.server.actions import bootstrap
from boucle.foundation.server.actions.settings import WILDCARD_TO_LOOPBACK, save_listen_origin, save_local_defaults
from boucle.foundation.server.queries import diagnostics
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

MAX_NAMESAKES = 50


class Command(BaseCommand):
    help = "Start Boucle. On the first run, ask for a territory and an email address, and set up the site."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument(
            "--territory", metavar="NAME", help="name, postal code or official code; prompted for if omitted"
        )
        parser.add_argument(
            "--communes", metavar="LIST", help="make a group called --territory: names or codes, separated by commas"
        )
        parser.add_argument("--email", help="the first coordinator's email address; prompted for if omitted")
        parser.add_argument("--host", default="127.0.0.1")
        parser.add_argument("--port", type=int, default=8000)
        parser.add_argument("--only-make", action="store_true", help="set up the site and exit")

    def handle(self, *args: Any, **options: Any) -> None:
        if diagnostics.is_from_later_version():
            finding = diagnostics.diagnose_migrations()
            raise CommandError(f"{finding.what}. {finding.remedy}")
        if bootstrap.has_tables() and diagnostics.list_missing_migrations():
            raise CommandError(_("This database was made by another version. Run: boucle upgrade"))
        self.check_flags(options)
        if not options["only_make"]:
            try:
                supervisor.wait_for_port(options["host"], options["port"])
            except supervisor.BindError as error:
                raise CommandError(str(error)) from error
        if not bootstrap.has_tables():
            self.stdout.write(_("Creating the database and loading the communes: a minute at most…"))
        if options["only_make"]:
            bootstrap.initialize_database(progress.print_to(self.stdout))
        else:
            _initialize_in_subprocess(progress.print_to(self.stdout))
        if not bootstrap.is_site_configured():
            territory = self.choose_territory(options["territory"], options["communes"])
            user = bootstrap.configure_site(territory=territory, email=options["email"] or self.prompt_email())
            self.stdout.write(
                _("%(name)s is open; %(email)s is the coordinator.") % {"name": territory, "email": user.email}
            )
        save_listen_origin(host=options["host"], port=options["port"])
        save_local_defaults()
        if options["only_make"]:
            self.print_welcome()
            return
        welcome_thread = threading.Thread(
            target=self.print_welcome_when_listening, args=(options["host"], options["port"]), daemon=True
        )
        welcome_thread.start()
        call_command("serve", host=options["host"], port=options["port"])

    def check_flags(self, options: dict[str, Any]) -> None:
        if options["email"]:
            options["email"] = _clean_email(options["email"])
        if (options["email"] and options["territory"]) or sys.stdin.isatty():
            return
        if not (bootstrap.has_tables() and bootstrap.is_site_configured()):
            raise CommandError(_("Non-interactive mode: specify --territory and --email."))

    def choose_territory(self, name: str | None, communes: str | None) -> Territory:
        if communes is None:
            return self.resolve_territory(name) if name else self.prompt_territory()
        members = _resolve_communes([each.strip() for each in communes.split(",") if each.strip()])
        try:
            group = territories_actions.save_basin(name=name or "", communes=members)
        except territories_actions.InvalidBasinError:
            raise CommandError(_("Give the group’s name in --territory, and its communes in --communes.")) from None
        self.stdout.write(", ".join(f"{each.name} ({each.code})" for each in members))
        return group

    def prompt_territory(self) -> Territory:
        while True:
            query = input(_("Which territory are you in charge of? Its name, postal code or official code:") + " ")
            try:
                return self.resolve_territory(query)
            except CommandError as error:
                self.stdout.write(str(error))

    def resolve_territory(self, query: str) -> Territory:
        coded = territories_queries.list_by_national_code(query.strip())
        if len(coded) > 1:
            lines = [f"  {territory.slug}  {territory.name} ({territory.country})" for territory in coded]
            raise CommandError(
                "\n".join([_("Several places have this code: which is yours? Enter its identifier."), *lines])
            )
        named = territories_queries.find_by_code(query.strip()) or territories_queries.find_by_slug(query.strip())
        if named:
            return named
        candidates = territories_queries.search_places(query).candidates
        if not any(candidate.is_exact for candidate in candidates):
            groups = territories_queries.search_places(query, levels=(Level.EPCI,)).candidates
            candidates = (*candidates, *groups)
        exact = [candidate for candidate in candidates if candidate.is_exact]
        if len(exact) == 1:
            return exact[0].territory
        if coded and not exact:
            return coded[0]
        if not candidates:
            raise CommandError(_("No territory is called “%(query)s”.") % {"query": query})
        several = _("Several places match: enter the code of yours.")
        none = _("No territory is called “%(query)s”. If it is one of these, give its code.") % {"query": query}
        lines = [f"  {candidate.territory.code}  {candidate.label}" for candidate in exact or candidates]
        raise CommandError("\n".join([several if exact else none, *lines]))

    def prompt_email(self) -> str:
        while True:
            try:
                return _clean_email(input(_("Your email address, as the first coordinator:") + " "))
            except CommandError as error:
                self.stdout.write(str(error))

    def print_welcome_when_listening(self, host: str, port: int) -> None:
        while not _is_listening(WILDCARD_TO_LOOPBACK.get(host, host), port):
            time.sleep(0.2)
        self.print_welcome()

    def print_welcome(self) -> None:
        user = bootstrap.find_new_coordinator()
        if user:
            link = settings.ORIGIN + reverse("accounts:link", args=[rules.build_sign_in_secret(user)])
            self.stdout.write(_("Single-use sign-in link, valid for one day:") + f"\n{link}")
            state = {"address": settings.ORIGIN + reverse("site:setup")}
            self.stdout.write(_("Then read what is still to set up: %(address)s") % state)
        self.stdout.flush()


def _resolve_communes(queries: list[str]) -> list[Territory]:
    """A name or a code that two countries share is taken in the country of the communes that leave no doubt."""
    matches = {query: _match_communes(query) for query in queries}
    countries = {found[0].country for found in matches.values() if len(found) == 1}
    communes = []
    for query, found in matches.items():
        kept = [each for each in found if each.country in countries] or found
        if not kept:
            raise CommandError(_("No territory is called “%(query)s”.") % {"query": query})
        if len(kept) > 1:
            postal = territories_queries.get_postal_codes(each.pk for each in kept)
            lines = [
                f"  {each.code}  {each.name} ({' '.join(postal.get(each.pk, []))}, {each.country})" for each in kept
            ]
            raise CommandError("\n".join([_("Several places match: enter the code of yours."), *lines]))
        communes += kept
    return communes


def _match_communes(query: str) -> list[Territory]:
    coded = territories_queries.list_by_national_code(query)
    candidates = territories_queries.search_places(query, limit=MAX_NAMESAKES).candidates
    found = dict.fromkeys([*coded, *(each.territory for each in candidates if each.is_exact)])
    return [each for each in found if each.level == Level.COMMUNE]


def _initialize_in_subprocess(on_progress: progress.Callback) -> None:
    """Set up the site in a child process, so that the server does not keep 100 MB of setup data in memory."""
    connections.close_all()
    process = multiprocessing.get_context("fork").Process(target=bootstrap.initialize_database, args=[on_progress])
    process.start()
    process.join()
    if process.exitcode:
        raise CommandError(_("The database could not be created: see the lines above."))


def _clean_email(email: str) -> str:
    try:
        validate_email(email.strip())
    except ValidationError as error:
        raise CommandError(" ".join(error.messages)) from None
    return email.strip().lower()


def _is_listening(host: str, port: int) -> bool:
    """Return whether the port accepts connections, which means that the web processes are fully loaded."""
    try:
        socket.create_connection((host, port), timeout=1).close()
    except OSError:
        return False
    return True
