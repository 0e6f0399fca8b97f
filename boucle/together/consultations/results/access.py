"""Permission checks and HTTP responses for a consultation's results."""

from collections.abc import Iterator
from typing import Any

import orjson
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.utils.translation import gettext as _

from boucle.foundation.core import csv_writer, downloads, page_cache
from boucle.foundation.lifecycle.rules import ForbiddenError
from boucle.together.consultations import queries, rules
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.views import layout

JSON_OPTIONS = orjson.OPT_INDENT_2 | orjson.OPT_NON_STR_KEYS | orjson.OPT_SERIALIZE_NUMPY
CSV_CONTENT_TYPE = csv_writer.CONTENT_TYPE
PABULIB_CONTENT_TYPE = "text/plain; charset=utf-8"


def are_results_public(consultation: Consultation) -> bool:
    return consultation.is_over or not consultation.is_hidden


def can_read_results(consultation: Consultation, request: HttpRequest) -> bool:
    """Return whether the results are public, or the user is a facilitator and a round has closed."""
    return are_results_public(consultation) or (
        has_closed_round(consultation) and rules.can_facilitate(consultation, request.user)
    )


def has_closed_round(consultation: Consultation) -> bool:
    """Return whether a round has closed. For methods other than Delphi, also require that no round is open."""
    if consultation.method != Method.DELPHI and queries.find_open_round(consultation) is not None:
        return False
    return consultation.rounds.filter(closed_at__isnull=False).exists()


def set_cache_control(consultation: Consultation, response: HttpResponse) -> HttpResponse:
    return (
        page_cache.mark_public(response, consultation.contribution.territory)
        if are_results_public(consultation)
        else page_cache.mark_private(response)
    )


def is_open_data(consultation: Consultation) -> bool:
    """Return False for exercises and tests, whose data is never exported."""
    return consultation.contribution.nature not in layout.EXERCISE_NATURES


def get_published_or_404(request: HttpRequest, reference: str, *methods: Method) -> Consultation:
    """Return the consultation whose results are requested.

    Raise Http404 if its method is not in `methods`. Raise ForbiddenError if its results are hidden or it is an
    exercise.
    """
    consultation = layout.set_page_context(request, layout.get_public_or_404(reference))
    if consultation.method not in methods:
        raise Http404
    if not can_read_results(consultation, request):
        raise ForbiddenError(_("Results stay hidden until the close."))
    if not is_open_data(consultation):
        raise ForbiddenError(_("This is an exercise: its data is never exported."))
    return consultation


def check_closed(consultation: Consultation) -> None:
    """Raise ForbiddenError until the consultation is closed, even if its interim results are public."""
    if not consultation.is_over:
        raise ForbiddenError(_("Results stay hidden until the close."))


def check_min_respondents(consultation: Consultation, people: int) -> None:
    """Raise ForbiddenError if so few took part that pseudonymized data would still identify them."""
    if people < consultation.minimum_cell:
        message = _("Fewer than %(count)s people took part: their answers are not disclosed.")
        raise ForbiddenError(message % {"count": consultation.minimum_cell})


def stream_file(name: str, chunks: Iterator[str], content_type: str = CSV_CONTENT_TYPE) -> HttpResponseBase:
    response = StreamingHttpResponse((chunk.encode() for chunk in chunks), content_type=content_type)
    return allow_cors(downloads.as_file(response, name))


def json_response(content: Any) -> HttpResponseBase:
    return allow_cors(HttpResponse(orjson.dumps(content, option=JSON_OPTIONS), content_type="application/json"))


def allow_cors(response: HttpResponseBase) -> HttpResponseBase:
    response["Access-Control-Allow-Origin"] = "*"  # open data: any page may read it
    return response


def retry_later_response() -> HttpResponseBase:
    message = _("The map is being computed: come back in a minute.")
    response = HttpResponse(message, content_type="text/plain; charset=utf-8", status=503)
    response["Retry-After"] = "60"
    return response
