"""Facilitator's dashboard for one consultation."""

from uuid import uuid4

from django.http import HttpResponseBase

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.together.consultations.ballots import queries as ballots_queries
from boucle.together.consultations.panel import turnout
from boucle.together.consultations.rounds import next_step
from boucle.together.consultations.setup import rule_text
from boucle.together.consultations.views.facilitate import layout


@member_view("GET")
def dashboard(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Show the facilitator's next step, the turnout and the rounds."""
    consultation, _user = layout.get_facilitated_or_404(request, reference)
    rounds = list(consultation.rounds.all())
    opened = [round_ for round_ in rounds if round_.opened_at is not None]
    current_round = opened[-1] if opened else None
    context = {
        "step": next_step.get_next_step(consultation, rounds),
        "setup_checks": next_step.list_setup_checks(consultation, rounds) if consultation.opened_at is None else [],
        "rounds": rounds,
        "current_round": current_round,
        "people": turnout.get_display_turnout(consultation, current_round),
        "unsent_rounds": ballots_queries.list_unsent(consultation),
        "late": turnout.format_nonrespondent_count(consultation),
        "co_facilitators": consultation.coders.filter(is_facilitator=True).select_related("user"),
        "copy_key": uuid4(),
        "rule": rule_text.describe_rule(consultation),
    }
    return layout.render_page(request, consultation, "facilitate/dashboard", context)
