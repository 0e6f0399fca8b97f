"""A ballot's receipt as text, and the public list of receipts."""

from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.together.consultations.ballots import receipts
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Ballot, Consultation
from boucle.together.consultations.results import access
from boucle.together.consultations.views import layout


def format_receipt_text(consultation: Consultation, ballot: Ballot) -> str:
    canonical = receipts.get_canonical_answers(ballot)
    lines = [
        _("Receipt for %(title)s, round %(number)s")
        % {"title": consultation.contribution.title, "number": ballot.round.number},
        "",
        _("Receipt (SHA-256), published at the close: %(receipt)s") % {"receipt": ballot.receipt},
        _("Salt, for you only: %(salt)s") % {"salt": ballot.salt},
        _("Your answers, by question number: %(answers)s") % {"answers": canonical},
        "",
        _("To check it, on any computer:"),
        f"printf '%s' '{ballot.salt}{_escape_shell(canonical)}' | sha256sum",
        "",
        _("The receipt alone reveals nothing. With the salt, it proves what you answered: keep it."),
        "",
    ]
    return "\n".join(lines)


def _escape_shell(text: str) -> str:
    return text.replace("'", "'\\''")


RECEIPT_LENGTH = 64


@require_safe
def receipt_list(request: HttpRequest, reference: str) -> HttpResponseBase:
    """List the receipts of a closed consultation. `?receipt=` looks one up."""
    consultation = _get_consultation_with_receipts(request, reference)
    query = request.GET.get("receipt", "").strip().lower()[:RECEIPT_LENGTH]
    rounds = receipts.list_receipts(consultation) if consultation.is_over else []
    context = {
        "row": consultation,
        "rounds": rounds,
        "query": query,
        "found": next((listed.number for listed in rounds if query in listed.receipts), None),
    }
    return render(request, "consultations/results/receipts.html", context)


@require_safe
def download_receipts(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download the receipts of a closed consultation as JSON."""
    consultation = _get_consultation_with_receipts(request, reference)
    if not consultation.is_over:
        raise Http404
    listed = [
        {"round": round_receipts.number, "receipts": round_receipts.receipts}
        for round_receipts in receipts.list_receipts(consultation)
    ]
    return access.json_response({"consultation": reference, "rounds": listed})


def _get_consultation_with_receipts(request: HttpRequest, reference: str) -> Consultation:
    """Return the consultation. Raise Http404 for an opinion map, which has no receipts."""
    consultation = layout.set_page_context(request, layout.get_public_or_404(reference))
    if consultation.method == Method.OPINIONS:
        raise Http404
    return consultation
