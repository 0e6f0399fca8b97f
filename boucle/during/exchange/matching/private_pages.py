"""What the private pages of a need and of an offer have in common."""

from typing import Any, ClassVar

from django.http import HttpRequest
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.exchange.matching import leaving
from boucle.during.exchange.models import Match
from boucle.foundation.lifecycle import actions, queries, rules
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.foundation.situations.views import standing


class HelpPages(ContributionPages):
    room = "exchange"
    is_reviewed = False
    verbs = (Verb.REVISE, Verb.WITHDRAW, Verb.RESTORE)
    kind: ClassVar[str]  # "need", "offer": also the name of its route, and of its row

    def find(self, request: HttpRequest, secret: str) -> Any:
        contribution = queries.by_secret(secret)
        if contribution is None or contribution.kind != self.kind:
            return None
        standing.dress(request, contribution.territory)
        return getattr(contribution, self.kind)

    def save_form(self, own: Any, form: Any, by: rules.By) -> None:
        actions.revise(contribution=own.contribution, content=form.content(), by=by, seen=form.cleaned_data["seen"])

    def say_corrected(self, contribution: Contribution) -> str:
        return _("It is corrected.")

    def erase_all(self, *, contribution: Contribution, by: rules.By) -> None:
        """The other side is notified first. Erasing would destroy a report that nobody has reviewed."""
        if Match.objects.filter(is_reported=True, **{self.kind: contribution.pk}).exists():
            raise rules.NotPossible(
                _("A match is on hold. You can withdraw now, and delete everything once a dispatcher has reviewed it.")
            )
        leaving.end_matches(contribution)
        super().erase_all(contribution=contribution, by=by)

    def find_path(self, secret: str) -> str:
        return reverse(f"exchange:{self.kind}", args=[secret])
