"""Files of results: who may have them, and how they leave."""

from collections.abc import Iterator
from typing import Any

import orjson
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.utils.translation import gettext as _

from boucle.foundation.core import csv_writer, downloads, ready
from boucle.foundation.lifecycle.rules import NotAllowed
from boucle.together.consultations import rules
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.queries import finding
from boucle.together.consultations.views import frames

INDENTED = orjson.OPT_INDENT_2 | orjson.OPT_NON_STR_KEYS | orjson.OPT_SERIALIZE_NUMPY
CSV, PABULIB = csv_writer.CONTENT_TYPE, "text/plain; charset=utf-8"


def are_shown(consultation: Consultation) -> bool:
    """Results of a consultation that hides them are shown at the close, not before."""
    return consultation.is_over or not consultation.is_hidden


def may_read(consultation: Consultation, request: HttpRequest) -> bool:
    """Everybody once results are shown; before that whoever facilitates, of closed rounds: they prepare the next."""
    return are_shown(consultation) or (has_closed(consultation) and rules.can_facilitate(consultation, request.user))


def has_closed(consultation: Consultation) -> bool:
    """Whether a round has ended and none is being answered; a Delphi reads closed rounds alone, whatever is open."""
    if consultation.method != Method.DELPHI and finding.find_open_round(consultation) is not None:
        return False
    return consultation.rounds.filter(closed_at__isnull=False).exists()


def keep_results_page(consultation: Consultation, response: HttpResponse) -> HttpResponse:
    """A page of results, kept for everybody where everybody may read it."""
    return (
        ready.public(response, consultation.contribution.territory)
        if are_shown(consultation)
        else ready.private(response)
    )


def are_open(consultation: Consultation) -> bool:
    """What is invented for an exercise or a test never leaves as data."""
    return consultation.contribution.nature not in frames.TRIALS


def find_published(request: HttpRequest, reference: str, *methods: Method) -> Consultation:
    """Raises Http404 for another method, NotAllowed with a sentence before the close and for an exercise."""
    consultation = frames.dress_consultation(request, frames.find_public_or_404(reference))
    if consultation.method not in methods:
        raise Http404
    if not may_read(consultation, request):
        raise NotAllowed(_("Results stay hidden until the close."))
    if not are_open(consultation):
        raise NotAllowed(_("This is an exercise: its data never leaves."))
    return consultation


def check_over(consultation: Consultation) -> None:
    """Raises NotAllowed before the close, also where what people said is shown on the way."""
    if not consultation.is_over:
        raise NotAllowed(_("Results stay hidden until the close."))


def check_enough(consultation: Consultation, people: int) -> None:
    """Raises NotAllowed where so few took part that a file without names would still tell who said what."""
    if people < consultation.minimum_cell:
        sentence = _("Fewer than %(count)s people took part: what they said is not given away.")
        raise NotAllowed(sentence % {"count": consultation.minimum_cell})


def stream_file(name: str, pieces: Iterator[str], kind: str = CSV) -> HttpResponseBase:
    answer = StreamingHttpResponse((piece.encode() for piece in pieces), content_type=kind)
    return open_to_programs(downloads.as_file(answer, name))


def send_json(content: Any) -> HttpResponseBase:
    return open_to_programs(HttpResponse(orjson.dumps(content, option=INDENTED), content_type="application/json"))


def open_to_programs(answer: HttpResponseBase) -> HttpResponseBase:
    answer["Access-Control-Allow-Origin"] = "*"  # open data: any page may read it
    return answer


def ask_to_wait() -> HttpResponseBase:
    """What is being computed is there in a moment."""
    sentence = _("The map is being computed: come back in a minute.")
    answer = HttpResponse(sentence, content_type="text/plain; charset=utf-8", status=503)
    answer["Retry-After"] = "60"
    return answer
