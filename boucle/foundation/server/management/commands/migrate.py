"""`boucle migrate`: Django's command, with a faster path for the plain case."""

from typing import Any

from django.core.management.commands import migrate
from django.utils.translation import gettext as _

from boucle.foundation.core import progress
from boucle.foundation.server import schema

DJANGO_OPTIONS = ("app_label", "fake", "fake_initial", "plan", "run_syncdb", "check_unapplied", "prune")


class Command(migrate.Command):
    help = "Create or migrate the tables, without a backup. On a site with data, use `upgrade`."

    def handle(self, *args: Any, **options: Any) -> None:
        if any(options[name] for name in DJANGO_OPTIONS):
            super().handle(*args, **options)
            return
        on_progress = progress.print_to(self.stdout) if options["verbosity"] else progress.ignore
        schema.migrate(on_progress=on_progress)
        on_progress(_("The database is up to date."))
