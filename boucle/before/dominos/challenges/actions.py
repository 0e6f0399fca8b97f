"""Submit and answer challenges.

A challenge is a public objection to a number in an inventory, such as a service's hours of backup power.
"""

from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.dominos import queries, rules
from boucle.before.dominos.enums import Confidence
from boucle.before.dominos.inventory.actions import bump_revision, record_provenance, validate_row
from boucle.before.dominos.models import Challenge, Dependency, Service
from boucle.before.dominos.models.challenge import Resolution
from boucle.before.dominos.models.provenance import SERVICE_FIGURES, Figure
from boucle.before.dominos.queries import FigureSource
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions

MAX_TITLE_LENGTH = 120
EDITABLE_FIELDS = ("value", "source")


def submit_challenge(
    *,
    row: Service | Dependency,
    figure: str,
    text: str,
    value: str = "",
    source: str = "",
    form_key: UUID | None = None,
) -> lifecycle_actions.ProposalResult:
    """Submit a challenge to a public figure of a service or dependency, once per `form_key`.

    `value` is the proposed replacement, in the format of `figures.serialize_figures`. Raise NotAllowedError for a
    private figure or empty text.
    """
    service = row if isinstance(row, Service) else row.service
    supplier = None if isinstance(row, Service) else row.supplier
    _check_public_figure(service, supplier)
    if (figure in SERVICE_FIGURES) != isinstance(row, Service):
        raise NotAllowedError(_("This service has no such figure."))
    text = core_text.clean(text)
    if not text:
        raise NotAllowedError(_("Enter what you know and your source."))
    content = {
        "title": _build_title(service, figure),
        "text": text,
        "inventory": service.inventory.slug,
        "service": service.code,
        "supplier": supplier.code if supplier else "",
        "figure": figure,
        "former": queries.serialize_figures(row)[figure],
        "value": value,
        "source": fit(Challenge, "source", core_text.clean_line(source)),
    }
    return lifecycle_actions.propose(
        kind="challenge",
        territory=service.place or service.inventory.territory,
        content=content,
        by=lifecycle_rules.ANONYMOUS,
        form_key=form_key,
    )


def _check_public_figure(service: Service, supplier: Service | None) -> None:
    is_shown = service.inventory.is_open and service.is_open and (supplier is None or supplier.is_open)
    if not is_shown:
        raise NotAllowedError(_("This figure is not public."))


def _build_title(service: Service, figure: str) -> str:
    title = _("%(figure)s: %(service)s") % {
        "figure": str(Figure(figure).label).capitalize(),
        "service": service.name,
    }
    return core_text.clean_line(title)[:MAX_TITLE_LENGTH]


@transaction.atomic
def answer_challenge(*, challenge: Challenge, user: User, resolution: str, reason: str, value: str = "") -> Challenge:
    """Accept or decline a published challenge. If it is accepted, the proposed value replaces the figure.

    Raise NotAllowedError if the challenge is unpublished or `reason` is empty. Also raise if the figure no longer
    exists or the value is invalid.
    """
    inventory = challenge.service.inventory
    rules.check_manage(inventory, user)
    if challenge.contribution.state != State.PUBLISHED:
        raise NotAllowedError(_("Referents must publish it before it can be answered."))
    reason = fit(Challenge, "answer", core_text.clean_line(reason))
    if not reason or resolution not in (Resolution.KEPT, Resolution.CHANGED):
        raise NotAllowedError(_("Give the author a reason."))
    if resolution == Resolution.CHANGED:
        _change_figure(challenge, value or challenge.value, user)
    challenge.resolution = resolution
    challenge.answer = reason
    challenge.answered_at = clock.now()
    challenge.answered_by = user
    challenge.save()
    territories_actions.bump_revision(territory_id=challenge.contribution.territory_id)
    bump_revision(inventory)
    return challenge


def _change_figure(challenge: Challenge, value: str, user: User) -> None:
    row = challenge.service if challenge.figure in SERVICE_FIGURES else challenge.dependency
    if row is None:
        raise NotAllowedError(_("This dependency no longer exists: there is no figure to change."))
    if not value:
        raise NotAllowedError(_("Enter the new value."))
    previous = queries.serialize_figures(row)
    for name, number in queries.parse_figure(challenge.figure, value).items():
        setattr(row, name, number)
    row.by_rule = ""
    validate_row(row)
    row.save()
    source = _("%(source)s (challenge %(reference)s)") % {
        "source": challenge.source or _("what somebody knows"),
        "reference": challenge.contribution.reference,
    }
    record_provenance(row, previous, FigureSource(source, Confidence.DECLARED, clock.today()), user)


def save_challenge_content(contribution: Contribution, content: dict[str, Any]) -> None:
    """Copy a revision's content to the Challenge row. A revision cannot change which figure is challenged."""
    challenge = Challenge.objects.filter(pk=contribution.pk).first() or Challenge(contribution=contribution)
    if challenge._state.adding:
        challenge.service = Service.objects.get(inventory__slug=content["inventory"], code=content["service"])
        challenge.figure = content["figure"]
        challenge.former = content.get("former", "")
        if content.get("supplier"):
            challenge.dependency = Dependency.objects.filter(
                service=challenge.service, supplier__code=content["supplier"]
            ).first()
    for name in EDITABLE_FIELDS:
        if name in content:
            setattr(challenge, name, content[name])
    challenge.save(force_insert=challenge._state.adding)


def serialize_challenge(contribution: Contribution) -> dict[str, Any]:
    challenge = (
        Challenge.objects.select_related("service__inventory", "dependency__supplier")
        .filter(pk=contribution.pk)
        .first()
    )
    if challenge is None:
        return {}
    return {
        "inventory": challenge.service.inventory.slug,
        "service": challenge.service.code,
        "supplier": challenge.dependency.supplier.code if challenge.dependency else "",
        "figure": challenge.figure,
        "former": challenge.former,
        "value": challenge.value,
        "source": challenge.source,
    }
