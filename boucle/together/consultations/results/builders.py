"""Build a consultation's report, whatever its method."""

from collections.abc import Callable

from boucle.together.consultations.budget import report as budget_report
from boucle.together.consultations.consent import report as consent_report
from boucle.together.consultations.delphi import report as delphi_report
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.opinions import report as opinions_report
from boucle.together.consultations.results.report import Report
from boucle.together.consultations.vote import report as vote_report

REPORT_BUILDERS: dict[Method, Callable[[Consultation], Report]] = {
    Method.DELPHI: delphi_report.build_delphi_report,
    Method.OPINIONS: opinions_report.build_opinions_report,
    Method.BUDGET: budget_report.build_budget_report,
    Method.CONSENT: consent_report.build_consent_report,
    Method.VOTE: vote_report.build_vote_report,
}


def build_method_report(consultation: Consultation) -> Report:
    """Build the report for the consultation's method. Raise NotReadyError while the results are being computed."""
    return REPORT_BUILDERS[Method(consultation.method)](consultation)
