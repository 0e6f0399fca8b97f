"""Permission checks for facilitators and coders, and checks on a consultation's stage."""

from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.together.consultations.delphi import verdicts
from boucle.together.consultations.enums import Method, Stage
from boucle.together.consultations.models import Consultation


def can_facilitate(consultation: Consultation, user: accounts_queries.AnyUser) -> bool:
    if not user.is_authenticated or not user.is_active:
        return False
    if consultation.facilitator_id == user.pk:
        return True
    is_coordinator = accounts_rules.can_coordinate(user, consultation.contribution.territory_id)
    return is_coordinator or consultation.coders.filter(user=user.pk, is_facilitator=True).exists()


def check_facilitate(consultation: Consultation, user: accounts_queries.AnyUser) -> None:
    if not can_facilitate(consultation, user):
        raise ForbiddenError(_("This page is for this consultation’s facilitators only."))


def can_code_answers(consultation: Consultation, user: accounts_queries.AnyUser) -> bool:
    if can_facilitate(consultation, user):
        return True
    return user.is_authenticated and user.is_active and consultation.coders.filter(user=user.pk).exists()


def check_code_answers(consultation: Consultation, user: accounts_queries.AnyUser) -> None:
    if not can_code_answers(consultation, user):
        raise ForbiddenError(_("This page is for those who read the answers of this consultation."))


def check_rule_unlocked(consultation: Consultation) -> None:
    if consultation.rule_locked_at is not None:
        raise NotAllowedError(_("The rule was locked when the first round opened: it can no longer change."))


def check_not_closed(consultation: Consultation) -> None:
    if consultation.is_over:
        raise NotAllowedError(_("This consultation is closed."))


def check_can_name_groups(consultation: Consultation) -> None:
    if consultation.method != Method.OPINIONS or consultation.opened_at is None:
        raise NotAllowedError(_("There are no groups to name."))
    if consultation.stage == Stage.DECIDED:
        raise NotAllowedError(_("The decision is made: names can no longer change."))


def check_accepts_votes(consultation: Consultation) -> None:
    """Raise NotAllowedError unless the opinion map is open. This check does not query the rounds."""
    check_not_closed(consultation)
    if consultation.stage != Stage.OPEN or consultation.has_ended:
        raise NotAllowedError(_("This consultation is not accepting votes at the moment."))


def check_not_stopped(consultation: Consultation) -> None:
    stop_reason = verdicts.get_stop_reason(consultation)
    if stop_reason:
        raise NotAllowedError(_("%(why)s Close the consultation: its results are then public.") % {"why": stop_reason})
