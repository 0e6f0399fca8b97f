"""Lines of a report's method checklist that all methods share.

Each line is a topic that a reporting standard asks for. One with a key is for the facilitator to fill in.
"""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from boucle.foundation.documents import engine as documents_engine
from boucle.together.consultations import queries
from boucle.together.consultations.delphi.labels import format_number
from boucle.together.consultations.enums import Access
from boucle.together.consultations.models import Consultation, Round
from boucle.together.consultations.results import report
from boucle.together.consultations.results.report import Line
from boucle.together.consultations.setup import rule_text


def list_question_and_method_lines(consultation: Consultation) -> Iterator[Line]:
    yield Line(
        _("The title names the method"), f"{consultation.contribution.title} ({consultation.get_method_display()})"
    )
    yield Line(_("The question, and why it is asked"), documents_engine.to_plain_text(consultation.contribution.text))
    yield Line(_("Rationale for the method"), key="rationale")
    values = {"day": report.format_date(consultation.rule_locked_at), "hash": consultation.rule_hash[:12]}
    yield Line(_("A protocol written beforehand"), _("The rule, locked on %(day)s, hash %(hash)s…") % values)


def list_people_lines(consultation: Consultation, turnout: queries.PublicTurnout) -> Iterator[Line]:
    yield build_access_line(consultation, turnout.invited, len(turnout.groups))
    yield Line(_("Publicity and recruitment of participants"), key="publicity")
    yield build_population_line(turnout.population)
    yield build_anonymity_line(consultation)


def build_access_line(consultation: Consultation, invited: int, group_count: int) -> Line:
    if consultation.access == Access.PUBLIC:
        return Line(_("Who could take part"), _("Everybody: no invitation was needed. One answer for each device."))
    if consultation.access == Access.MAIL:
        return Line(_("Who could take part"), _("Everybody with an email address. One answer for each address."))
    if not group_count:
        return Line(_("People invited"), _("%(count)s people.") % {"count": format_number(invited)})
    values = {"count": format_number(invited), "families": group_count}
    return Line(_("People invited"), _("%(count)s people, in %(families)s groups.") % values)


def build_population_line(people: int | None) -> Line:
    message = _("%(count)s people live there; the group does not represent them.") % {"count": format_number(people)}
    return Line(_("The group compared with the population"), message if people else "")


def build_anonymity_line(consultation: Consultation) -> Line:
    anonymous = _("Participants know nothing about each other, and nobody can link a name to an answer.")
    keyed = _("Participants know nothing of each other; the facilitator keeps a key.")
    return Line(_("Anonymity"), anonymous if consultation.is_anonymous else keyed)


def build_dates_line(consultation: Consultation) -> Line:
    rounds = consultation.rounds.filter(opened_at__isnull=False).order_by("number")
    return Line(
        _("Rounds and their dates"),
        _("; ").join(format_round_dates(round_) for round_ in rounds),
    )


def format_round_dates(round_: Round) -> str:
    until = report.format_date(round_.closed_at) if round_.closed_at else "…"
    return f"{round_.number} : {report.format_date(round_.opened_at)} – {until}"


def build_rule_line(consultation: Consultation) -> Line:
    return Line(_("Predefined decision rule"), " ".join(rule_text.describe_rule(consultation)))


def list_suppression_lines(consultation: Consultation) -> Iterator[Line]:
    yield Line(_("Hidden data"), _("Groups of fewer than %(count)s people.") % {"count": consultation.minimum_cell})
    until = (
        _("Results stayed hidden until the close.") if consultation.is_hidden else _("Results were visible throughout.")
    )
    yield Line(_("Information visible before closing"), until)


def build_protocol_deviations_line() -> Line:
    return Line(_("Departures from the protocol"), _("The rule could not be changed after the first round opened."))


def list_limitations_and_data_lines(published: str) -> Iterator[Line]:
    """Yield the checklist lines on limitations, funding and open data. `published` describes the downloads."""
    yield Line(_("Limitations, as seen by participants"), key="limitations")
    yield Line(_("Funding"), key="funding")
    yield Line(_("Data that anybody can recompute"), published)
