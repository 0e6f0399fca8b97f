"""`boucle undelivered`: those that cannot leave, and what somebody decides about them."""

from argparse import ArgumentParser
from datetime import datetime
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.db.models import QuerySet
from django.utils import formats, timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import waking
from boucle.foundation.messages import actions, queries
from boucle.foundation.messages.actions import outcome
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import Letter


class Command(BaseCommand):
    help = "Lists the letters that cannot leave, without any address; sends them again, or drops them."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("numbers", nargs="*", type=int, metavar="NUMBER", help="these letters only")
        choice = parser.add_mutually_exclusive_group()
        choice.add_argument("--again", action="store_true", help="what was wrong is mended: send them now")
        choice.add_argument("--drop", action="store_true", help="they will not arrive: erase what they were to say")

    def handle(self, *args: Any, **options: Any) -> None:
        letters = queries.in_trouble()
        numbers = set(options["numbers"])
        if numbers:
            letters = letters.filter(pk__in=numbers)
            unknown = numbers - set(letters.values_list("pk", flat=True))
            if unknown:
                some = {"numbers": ", ".join(map(str, sorted(unknown)))}
                raise CommandError(_("No letter that is stuck has the number %(numbers)s.") % some)
        if not letters:
            self.stdout.write(_("Every letter leaves."))
        elif options["again"]:
            self.try_again(letters)
        elif options["drop"]:
            count = outcome.drop_letters(letters)
            self.stdout.write(
                ngettext("%(count)d letter dropped.", "%(count)d letters dropped.", count) % {"count": count}
            )
        else:
            for letter in letters:
                self.stdout.write(line(letter))
            self.stdout.write(_("Once the cause is mended: boucle undelivered --again. To give them up: --drop"))

    def try_again(self, letters: QuerySet[Letter]) -> None:
        count = actions.try_again(letters)
        sentence = ngettext(
            "%(count)d letter leaves as soon as the mail server takes it.",
            "%(count)d letters leave as soon as the mail server takes them.",
            count,
        )
        self.stdout.write(sentence % {"count": count})
        waking.wake()


def line(letter: Letter) -> str:
    """What it is, of which fiche, and what keeps it; never to whom it goes."""
    about = letter.context.get("reference", "")
    facts = {
        "number": letter.pk,
        "written": said(letter.created_at),
        "what": f"{Template(letter.template).label} {about}".strip(),
        "why": letter.get_trouble_display(),
        "error": letter.error,
        "next": _("next try: %(date)s") % {"date": said(letter.next_at)} if letter.next_at else _("not tried any more"),
    }
    return _("%(number)d  %(written)s  %(what)s: %(why)s (%(error)s); %(next)s") % facts


def said(moment: datetime) -> str:
    return formats.date_format(timezone.localtime(moment), "SHORT_DATETIME_FORMAT")
