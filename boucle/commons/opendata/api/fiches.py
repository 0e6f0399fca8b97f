"""API endpoints to list, get and submit fiches."""

import uuid
from typing import Any

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop
from ninja import Body, Router

from boucle.commons.opendata import exports
from boucle.commons.opendata.actions import keys
from boucle.commons.opendata.actions import propose as opendata_propose
from boucle.commons.opendata.api import inputs
from boucle.commons.opendata.api.problems import InvalidInputError
from boucle.commons.opendata.exports import columns, json_page
from boucle.commons.opendata.models import ApiKey
from boucle.commons.opendata.queries import records
from boucle.commons.search.lists import parser
from boucle.foundation.core import ids
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.actions import ProposalResult
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories import queries as territories_queries

router = Router(tags=["fiches"])
ENVELOPE_FIELDS = ("kind", "territory", "situation", "contact")


@router.get(
    "/fiches",
    summary=gettext_noop("The published listings of a territory"),
    description=gettext_noop(
        "The same filters as the page: q, ou, theme, public, cote, genre, distance, ouvert, depuis, "
        "situation, zone, tri; the same rows in the same order. `format` is json (twenty at a time, see "
        "`next`), csv or geojson (all of them), or atom (the newest fifty)."
    ),
    operation_id="fiches",
)
def fiches(
    request: HttpRequest,
    territory: str = "",
    kind: str = "",
    format: str = "json",  # noqa: A002  # same name as on the list page
) -> HttpResponseBase:
    if format not in exports.FORMATS:
        raise InvalidInputError(
            {"format": [_("“format” is one of: %(formats)s.") % {"formats": ", ".join(exports.FORMATS)}]}
        )
    search_filter, errors = parser.parse_filter(request.GET, inputs.resolve_territory(territory), _parse_kind(kind))
    if errors:
        raise InvalidInputError({"filters": errors})
    return exports.export_response(request, search_filter, format)


def _parse_kind(value: str) -> str:
    if value and value not in registry.KINDS:
        raise InvalidInputError({"kind": [_("The kind “%(kind)s” is not known.") % {"kind": value}]})
    return value or min(registry.KINDS.values(), key=lambda kind: kind.number).code


@router.get(
    "/fiches/{identifier}",
    summary=gettext_noop("One published listing"),
    description=gettext_noop(
        "By its identifier or its reference. One that was merged redirects to the one that took its place."
    ),
    operation_id="fiche",
)
def fiche(request: HttpRequest, identifier: str) -> Any:
    contribution = or_404(_find_by_identifier(identifier))
    survivor = lifecycle_queries.resolve_merged(contribution)
    if survivor.pk != contribution.pk:
        return redirect("opendata:api-1:fiche", survivor.uid, permanent=True)
    return columns.serialize_record(or_404(records.get_record(contribution)))


def _find_by_identifier(value: str) -> Contribution | None:
    try:
        return lifecycle_queries.list_with_related().filter(uid=uuid.UUID(value)).first()
    except ValueError:
        return lifecycle_queries.find_by_reference(value) if len(value) == ids.REFERENCE_LENGTH else None


@router.post(
    "/fiches",
    summary=gettext_noop("Propose a listing"),
    description=gettext_noop(
        "Sent with an `Idempotency-Key`, the same listing twice is one. Answers the reference and, once only, the "
        "secret that follows it. A referent reads it before it is public."
    ),
    operation_id="propose",
    auth=inputs.KeyBearer(),
)
def propose(request: HttpRequest, sent: dict[str, Any] = Body(...)) -> HttpResponse:  # type: ignore[type-arg]  # noqa: B008
    key = request.auth  # type: ignore[attr-defined]  # set by the bearer
    keys.check_limit(key=key)
    is_new = False
    try:
        proposed = _submit(request, key, sent)
        is_new = proposed.is_new
    finally:
        if not is_new:  # a new fiche is counted in its own transaction, which saves a wait for the disk
            keys.record_call(key=key)
    return _build_proposal_response(request, proposed.contribution, proposed.secret, is_new=is_new)


def _submit(request: HttpRequest, key: ApiKey, sent: dict[str, Any]) -> ProposalResult:
    territory = inputs.resolve_territory(str(sent.get("territory", "")))
    if key.territory is not None and not territories_queries.is_within(territory.pk, key.territory.pk):
        raise InvalidInputError({"territory": [_("This key writes in %(name)s only.") % {"name": key.territory.name}]})
    kind = _parse_kind(str(sent.get("kind", "")))
    situation = inputs.resolve_situation(territory, str(sent.get("situation", "")))
    content = {name: value for name, value in sent.items() if name not in ENVELOPE_FIELDS}
    form = inputs.parse_with_form(kind, content, territory, situation)
    return opendata_propose.propose_via_api(
        key=key,
        kind=kind,
        territory=form.place,
        content=form.content(),
        situation=situation,
        contact=inputs.parse_contact(sent.get("contact") or {}),
        idempotency_key=inputs.get_idempotency_key(request),
    )


def _build_proposal_response(
    request: HttpRequest, contribution: Contribution, secret: str, *, is_new: bool
) -> HttpResponse:
    path = opendata_propose.build_follow_path(contribution.kind, secret) if secret else ""
    content = {
        "id": str(contribution.uid),
        "reference": contribution.reference,
        "state": contribution.state,
        "secret": secret or None,
        "follow_url": settings.ORIGIN.rstrip("/") + path if path else None,
    }
    response = HttpResponse(
        json_page.encode_json(content), status=201 if is_new else 200, content_type="application/json"
    )
    response["Cache-Control"] = "no-store"
    response["Location"] = reverse("opendata:api-1:fiche", args=[str(contribution.uid)])
    return response
