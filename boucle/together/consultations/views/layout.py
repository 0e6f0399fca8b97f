"""Load a consultation and set its page context."""

from django.http import Http404, HttpRequest

from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.views import layout
from boucle.together.consultations import queries
from boucle.together.consultations.enums import Stage
from boucle.together.consultations.models import Consultation

EXERCISE_NATURES = frozenset({Nature.EXERCISE, Nature.TEST})


def set_page_context(request: HttpRequest, consultation: Consultation) -> Consultation:
    """Set the territory, and the banner of any exercise, for the page's layout. Return the consultation."""
    contribution = consultation.contribution
    layout.set_page_territory(request, contribution.territory)
    if contribution.nature in EXERCISE_NATURES and contribution.situation is not None:
        layout.set_page_context(request, layout.get_request_territory(request), contribution.situation)
    return consultation


def get_or_404(reference: str) -> Consultation:
    consultation = queries.find_consultation(reference)
    if consultation is None:
        raise Http404
    return consultation


def get_public_or_404(reference: str) -> Consultation:
    consultation = get_or_404(reference)
    if not is_public(consultation):
        raise Http404
    return consultation


def is_public(consultation: Consultation) -> bool:
    return consultation.stage != Stage.DRAFT and consultation.contribution.state in (State.PUBLISHED, State.ARCHIVED)
