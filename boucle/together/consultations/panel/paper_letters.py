"""Paper invitation letters and blank ballots; access codes are issued at print time."""

from collections.abc import Iterable

from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import page_cache
from boucle.foundation.core.fields import ListField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.shortcuts import build_shared_url
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import queries
from boucle.together.consultations.ballots import validators
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models import Consultation, Item, Panellist, Round
from boucle.together.consultations.panel import actions, turnout
from boucle.together.consultations.panel.actions import Invitation
from boucle.together.consultations.views.facilitate import layout


class RecipientsForm(ButtonForm):
    who = ListField()


@transaction.atomic
def issue_letter_codes(*, panellists: Iterable[Panellist], user: User) -> list[Invitation]:
    return [actions.issue_extra_code(panellist=panellist, user=user) for panellist in panellists]


@member_view("GET", "POST")
def print_letters(request: MemberRequest, reference: str) -> HttpResponseBase:
    """List the panellists without an email address and print their letters.

    A POST issues new codes, shown only once.
    """
    consultation, user = layout.get_facilitated_or_404(request, reference)
    candidates = list(turnout.list_letter_recipients(consultation))
    if request.method != "POST":
        _log_contact_access(candidates, user)
        selected = _parse_ids(request.GET.get("who", "")) or _get_default_selection(consultation, candidates)
        return layout.render_page(
            request, consultation, "facilitate/letters", {"recipients": candidates, "chosen": selected}
        )
    selected_ids = set(RecipientsForm.parse(request)["who"])
    people: list[Panellist] = [panellist for panellist in candidates if str(panellist.pk) in selected_ids]
    if not people:
        messages.error(request, _("Tick at least one person."))
        return layout.redirect_to_route("letters", consultation)
    try:
        invitations = issue_letter_codes(panellists=people, user=user)
    except NotAllowedError as error:
        messages.error(request, str(error))
        return layout.redirect_to_route("letters", consultation)
    _log_contact_access(people, user)
    round_ = queries.find_open_round(consultation) or consultation.rounds.filter(opened_at=None).first()
    context = {
        "letters": [_build_letter_context(request, invitation) for invitation in invitations],
        "current_round": round_,
        "site": request.get_host(),
    }
    return page_cache.mark_private(
        layout.render_page(request, consultation, "facilitate/print", {**context, "lines": _list_printed_items(round_)})
    )


@member_view("GET")
def print_blank_ballot(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Print a blank ballot to photocopy for a meeting or a front desk."""
    consultation, _user = layout.get_facilitated_or_404(request, reference)
    round_ = queries.find_open_round(consultation) or consultation.rounds.filter(opened_at=None).first()
    return layout.render_page(
        request,
        consultation,
        "facilitate/blank_ballot",
        {"current_round": round_, "lines": _list_printed_items(round_)},
    )


def _list_printed_items(round_: Round | None) -> list[tuple[Item, range]]:
    items = queries.list_round_items(round_) if round_ is not None else []
    return [(item, _list_scale_points(item)) for item in items]


def _list_scale_points(item: Item) -> range:
    if item.type != ItemType.SCALE:
        return range(0)
    low, high = item.settings.get("scale", validators.DEFAULT_SCALE)
    return range(int(low), int(high) + 1)


def _parse_ids(value: str) -> set[int]:
    return {int(part) for part in value.split(",") if part.isascii() and part.isdigit()}


def _log_contact_access(people: list[Panellist], user: User) -> None:
    lifecycle_actions.log_contact_access(
        contacts=[panellist.contact for panellist in people if panellist.contact], reader=user
    )


def _get_default_selection(consultation: Consultation, candidates: list[Panellist]) -> set[int]:
    """Return the ids of the panellists to preselect for printing.

    These are normally the people who have never used their access code. An anonymous consultation must not reveal who
    they are, so it preselects everybody before the first round and nobody afterwards.
    """
    if consultation.is_anonymous:
        return {panellist.pk for panellist in candidates} if consultation.opened_at is None else set()
    return {panellist.pk for panellist in candidates if panellist.came_on is None}


def _build_letter_context(request: HttpRequest, invitation: actions.Invitation) -> dict[str, str]:
    contact = invitation.panellist.contact
    path = reverse("consultations:take_part", args=[invitation.code])
    return {"name": contact.name if contact else "", "code": invitation.code, "url": build_shared_url(request, path)}
