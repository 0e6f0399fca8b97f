"""Embargo rules for testimonies."""

from django.utils.translation import gettext as _

from boucle.after.lessons.models import Testimony
from boucle.foundation.core import clock, formatting
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError


def is_embargoed(testimony: Testimony) -> bool:
    return testimony.is_inquired or (testimony.embargo_until is not None and testimony.embargo_until > clock.today())


def check_embargo(contribution: Contribution, verb: str) -> None:
    """Lifecycle hook that raises NotAllowedError when an embargoed testimony is published, restored or revised."""
    if verb not in (Verb.PUBLISH, Verb.RESTORE, Verb.REVISE):
        return
    testimony = Testimony.objects.filter(pk=contribution.pk).first()
    if testimony is None or not is_embargoed(testimony):
        return
    if verb == Verb.REVISE:
        raise NotAllowedError(_("This testimony is under embargo: it cannot be edited until the embargo is lifted."))
    if testimony.is_inquired or testimony.embargo_until is None:
        raise NotAllowedError(
            _("An inquiry is under way: this testimony is kept and stays hidden until the embargo is lifted.")
        )
    raise NotAllowedError(
        _("This testimony is under embargo until %(day)s.") % {"day": formatting.format_date(testimony.embargo_until)}
    )
