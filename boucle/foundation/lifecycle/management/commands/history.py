"""`boucle history`: verify the hash chains, to detect transitions altered directly in the database."""

from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.lifecycle import queries
from boucle.foundation.lifecycle.models import Contribution


class Command(BaseCommand):
    help = "Verify the hash chain of one or all histories, and list the broken ones."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("reference", nargs="?", default="", help="verify this contribution only, such as 7Q4K2ZB")

    def handle(self, *args: Any, **options: Any) -> None:
        contributions = self.select_contributions(options["reference"])
        broken = 0
        for reference, number in queries.iter_broken_histories(contributions):
            broken += 1
            line = {"reference": reference, "number": number}
            self.stdout.write(_("%(reference)s: line %(number)d does not follow from the one before.") % line)
        counts = {"broken": broken, "total": contributions.count()}
        if broken:
            message = ngettext(
                "%(broken)d of %(total)d histories was changed outside Boucle.",
                "%(broken)d of %(total)d histories were changed outside Boucle.",
                broken,
            )
            advice = _("Make a backup (boucle backup), and check who can write to the database.")
            raise CommandError(f"{message % counts} {advice}")
        message = ngettext(
            "%(total)d history verified, no errors.", "%(total)d histories verified, no errors.", counts["total"]
        )
        self.stdout.write(message % counts)

    def select_contributions(self, reference: str) -> QuerySet[Contribution]:
        if not reference:
            return Contribution.objects.all()
        contribution = queries.find_by_reference(reference)
        if contribution is None:
            raise CommandError(_("No listing has the reference %(reference)s.") % {"reference": reference})
        return Contribution.objects.filter(pk=contribution.pk)
