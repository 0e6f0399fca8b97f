"""API endpoints for a fiche's author, authenticated by the secret of its private link."""

from typing import Any

from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop
from ninja import Body, Router

from boucle.commons.opendata.actions import propose
from boucle.commons.opendata.api import inputs
from boucle.commons.opendata.api.problems import InvalidInputError
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.models import Contribution, Transition

router = Router(tags=["follow"], auth=inputs.SecretBearer())


@router.get(
    "/follow",
    summary=gettext_noop("Status of my listing"),
    description=gettext_noop("Its state, the question that a referent asks if there is one, its content, its history."),
    operation_id="follow",
)
def follow(request: HttpRequest) -> dict[str, Any]:
    contribution, _secret = request.auth  # type: ignore[attr-defined]  # set by the bearer
    return _serialize_status(contribution)


@router.put(
    "/follow",
    summary=gettext_noop("Correct my listing"),
    description=gettext_noop(
        "The whole content, as in a proposal. `note` answers a question; `seen` is the number of the last step that "
        "was read: if another came since, nothing is written (409). What is public stays until a referent decides."
    ),
    operation_id="revise",
)
def revise(request: HttpRequest, sent: dict[str, Any] = Body(...)) -> dict[str, Any]:  # type: ignore[type-arg]  # noqa: B008
    contribution, secret = request.auth  # type: ignore[attr-defined]  # set by the bearer
    content = dict(sent)
    note = fit(Transition, "note", str(content.pop("note", "") or ""))
    seen = content.pop("seen", None)
    if seen is not None and not isinstance(seen, int):
        raise InvalidInputError({"seen": [_("The number of a step.")]})
    form = inputs.parse_with_form(
        contribution.kind,
        content,
        contribution.situation.territory if contribution.situation else contribution.territory,
        contribution.situation,
        initial={"public_phone": queries.get_latest_content(contribution).get("public_phone", "")},
    )
    revised = propose.revise_via_api(
        contribution=contribution, secret=secret, content=form.content(), note=note, seen=seen
    )
    return _serialize_status(revised)


@router.post("/follow/verify", summary=gettext_noop("Confirm it is up to date"), operation_id="verify")
def verify(request: HttpRequest) -> dict[str, Any]:
    contribution, secret = request.auth  # type: ignore[attr-defined]  # set by the bearer
    return _serialize_status(lifecycle_actions.verify(contribution=contribution, by=rules.Principal(secret=secret)))


@router.delete(
    "/follow",
    summary=gettext_noop("Withdraw my listing"),
    description=gettext_noop(
        "Withdraws it; with `erase=true` its content and contacts are deleted too, and the secret stops working."
    ),
    operation_id="withdraw",
)
def withdraw(request: HttpRequest, erase: bool = False) -> dict[str, Any]:
    contribution, secret = request.auth  # type: ignore[attr-defined]  # set by the bearer
    by = rules.Principal(secret=secret)
    if erase:
        lifecycle_actions.erase(contribution=contribution, by=by)
        return {"id": str(contribution.uid), "reference": contribution.reference, "state": "erased"}
    return _serialize_status(lifecycle_actions.withdraw(contribution=contribution, by=by))


def _serialize_status(contribution: Contribution) -> dict[str, Any]:
    steps = list(contribution.transitions.order_by("number"))
    waiting = queries.get_pending_revision(contribution)
    return {
        "id": str(contribution.uid),
        "reference": contribution.reference,
        "state": contribution.state,
        "question": next((step.note for step in reversed(steps) if step.verb == "return"), None)
        if contribution.state == "returned"
        else None,
        "content": queries.get_content(contribution),
        "waiting_revision": waiting.content if waiting else None,
        "history": [
            {"number": step.number, "verb": step.verb, "at": step.at, "by": step.role, "reason": step.reason or None}
            for step in steps
        ],
    }
