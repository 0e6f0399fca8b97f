"""Report of a Delphi, built from the same data as its results page."""

from collections.abc import Iterator

from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from boucle.foundation.documents.blocks import Table
from boucle.together.consultations.coding import queries as coding_queries
from boucle.together.consultations.coding import themes
from boucle.together.consultations.delphi import labels, queries, ranking, verdicts
from boucle.together.consultations.delphi.labels import format_number, format_share
from boucle.together.consultations.delphi.queries import DelphiAnswers, PanelTurnout
from boucle.together.consultations.delphi.verdicts import JudgedItem
from boucle.together.consultations.engine.delphi_types import Rule
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models import Coding, Consultation, ShownFeedback
from boucle.together.consultations.results import checklist, report, sections
from boucle.together.consultations.results.report import Line, Report, Section
from boucle.together.consultations.setup import rule_text


def build_delphi_report(consultation: Consultation) -> Report:
    answers = queries.load_answers(consultation)
    judged = [] if answers.is_hidden else verdicts.compute_item_verdicts(answers)
    turnout = queries.count_turnout(answers)
    source = _("Adapted from the headings of ACCORD (PLoS Medicine 2024) and DELPHISTAR (PLoS One 2024).")
    lines = _list_checklist_lines(answers, judged, turnout)
    return report.build_report(consultation, _build_sections(answers, judged, turnout), source, lines)


def _build_sections(answers: DelphiAnswers, judged: list[JudgedItem], turnout: PanelTurnout) -> Iterator[Section]:
    consultation = answers.consultation
    yield from sections.list_intro_sections(consultation, _build_questions_table(answers))
    yield Section(_("Who took part"), (), _build_turnout_table(turnout))
    yield from _list_theme_sections(consultation)
    yield Section(_("What the group decided"), _build_summary(answers, judged))
    groups = ranking.group_by_verdict(judged)
    for group in groups:
        yield Section(group.title, (), _build_verdicts_table(group, answers.rule))
    if judged:
        paragraphs = (_explain_confidence(each, answers.rule) for group in groups for each in group.items)
        yield Section(_("Certainty"), tuple(paragraphs))
    yield from sections.list_decision_sections(consultation)
    if not answers.is_hidden:
        yield _build_recompute_section(consultation)


def _build_questions_table(answers: DelphiAnswers) -> Table | None:
    """List the questions that have no verdict, such as the open ones. The proposals have their own tables."""
    rows = tuple(
        (item.text, str(ItemType(item.type).label), ", ".join(map(str, answers.asked.get(item.number, ()))) or "–")
        for item in answers.items
        if item.number not in answers.judged
    )
    return Table("", (_("Question asked"), _("Type of answer"), _("Asked in round")), rows) if rows else None


def _list_theme_sections(consultation: Consultation) -> Iterator[Section]:
    table = themes.build_public_theme_table(consultation)
    synthesis = themes.get_synthesis(consultation)
    head = (_("Theme"), *(f"{name} ({size})" for name, size in ((_("Everybody"), table.respondents), *table.groups)))
    rows = tuple(
        (each.title, str(each.people), *(str(count) for _name, count in each.by_group)) for each in table.themes
    )
    caption = _("Number of people who raised each theme. Groups too small to stay anonymous are not shown.")
    if rows or synthesis:
        paragraphs = tuple(filter(None, synthesis.splitlines()))
        yield Section(_("Themes of the open answers"), paragraphs, Table(caption, head, rows) if rows else None)
    if quotes := tuple((each.title, quote) for each in table.themes for quote in each.quotes):
        yield Section(_("Quotes"), (), Table("", (_("Theme"), _("Quote")), quotes))


def _format_count(count: int | str | None) -> str:
    return format_number(count) if isinstance(count, int) else count or _("hidden")


def _build_turnout_table(turnout: PanelTurnout) -> Table:
    head = (
        _("Family"),
        _("Population"),
        _("Invited"),
        *(_("Round %(number)s") % {"number": n} for n in turnout.rounds),
    )
    rows = [
        (
            line.name or _("Everybody"),
            format_number(line.population),
            format_number(line.invited),
            *(_format_count(count) for count in line.sent),
        )
        for line in (*turnout.lines, turnout.total)
    ]
    return Table(_("Ballots sent in each round."), head, tuple(rows))


def _build_summary(answers: DelphiAnswers, judged: list[JudgedItem]) -> tuple[str, ...]:
    if answers.is_hidden:
        return sections.get_too_few_note()
    return (labels.summarize_verdicts(judged),) if judged else (_("Nothing was rated on the rule’s scale."),)


def _build_verdicts_table(group: ranking.VerdictGroup, rule: Rule) -> Table:
    """Build a group's table, without the columns that are empty for all its proposals."""
    head = (_("Proposal"), _("Median"), _("Quartiles"), pgettext("share", "Agree"), _("Between rounds"))
    rows = [_build_verdict_cells(judged, rule) for judged in group.items]
    filled = [index for index in range(len(head)) if any(row[index] for row in rows)]
    caption = group.order if len(rows) > 1 else ""
    kept_rows = tuple(tuple(row[index] for index in filled) for row in rows)
    return Table(caption, tuple(head[index] for index in filled), kept_rows)


def _build_verdict_cells(judged: JudgedItem, rule: Rule) -> tuple[str, ...]:
    summary = judged.last.item.summary
    fragility = [labels.get_item_badge(judged).label] if judged.is_fragile else []
    return (
        _("%(text)s (no. %(number)s)") % {"text": judged.item.text, "number": judged.item.number},
        format_number(summary.median) if summary.n else "",
        f"{format_number(summary.q1)} ; {format_number(summary.q3)}" if summary.n else "",
        "" if judged.share is None else format_share(judged.share),
        ". ".join([*fragility, *ranking.describe_movement(judged, rule)]),
    )


def _explain_confidence(judged: JudgedItem, rule: Rule) -> str:
    parts = [
        _("%(name)s: %(verdict)s. %(text)s") % {"name": part.name, "verdict": part.mark.label, "text": part.text}
        for part in labels.explain_verdict(judged, rule)
        if part.is_measured
    ]
    return " ".join([_("Proposal no. %(number)s.") % {"number": judged.item.number}, *parts])


def _build_recompute_section(consultation: Consultation) -> Section:
    rounds = consultation.rounds.filter(closed_at__isnull=False).count()
    first = ngettext("The answers of %(count)s round", "The answers of %(count)s rounds", rounds) % {"count": rounds}
    message = _("%(first)s and the rule are published. This command prints the same figures:") % {"first": first}
    name = consultation.contribution.reference
    files = ((_("The answers, without names"), "answers_csv"), (_("Answers, JSON"), "answers_json"))
    command = f"boucle recompute delphi {name}-answers.csv --rule {name}-rule.json"
    return sections.build_recompute_section(consultation, files, message, command=command)


def _list_checklist_lines(answers: DelphiAnswers, judged: list[JudgedItem], turnout: PanelTurnout) -> Iterator[Line]:
    yield from checklist.list_question_and_method_lines(answers.consultation)
    yield Line(_("Steering committee and how it was appointed"), key="committee")
    yield Line(_("Preparatory work"), key="preparation")
    yield from _list_panel_lines(answers, turnout)
    yield from _list_round_lines(answers)
    yield from _list_rule_lines(answers)
    yield from _list_result_lines(answers, judged, turnout)
    yield from checklist.list_limitations_and_data_lines(_("Answers without names, rule, and the command."))


def _list_panel_lines(answers: DelphiAnswers, turnout: PanelTurnout) -> Iterator[Line]:
    yield checklist.build_access_line(answers.consultation, turnout.total.invited, len(turnout.lines))
    yield Line(_("Selection and expertise of participants"), key="selection")
    yield checklist.build_population_line(turnout.total.population)
    yield checklist.build_anonymity_line(answers.consultation)
    yield Line(_("Payment, and interests of participants"), key="interests")


def _list_round_lines(answers: DelphiAnswers) -> Iterator[Line]:
    yield Line(
        _("Rounds and their dates"),
        _("; ").join(checklist.format_round_dates(consultation_round) for consultation_round in answers.rounds),
    )
    yield Line(_("Piloting of the questions"), key="piloting")
    types = sorted({str(ItemType(item.type).label) for item in answers.items})
    yield Line(_("Response methods"), ", ".join(types))
    yield Line(_("Origin of the proposals"), _format_origins(answers))
    yield Line(_("Feedback between rounds"), _describe_feedback(answers))


def _describe_feedback(answers: DelphiAnswers) -> str:
    """The group's figures exist only for a proposal that is rated again."""
    repeated = [rounds[1] for number, rounds in answers.asked.items() if number in answers.judged and rounds[1:]]
    if len(answers.rounds) <= 1:
        return _("There was one round.")
    if not repeated:
        return _("No proposal was rated twice, so nobody saw the group’s ratings before giving their own.")
    shown = ShownFeedback.objects.filter(sheet__round__in=answers.rounds, sheet__round__number__gte=min(repeated))
    feedback = _(
        "From round %(round)s: one's own former answer, distribution, median and quartiles, by group of %(minimum)s "
        "people or more, reasons without names. What each person saw was recorded (%(count)s times)."
    )
    count = format_number(shown.count())
    return feedback % {"round": min(repeated), "minimum": answers.rule.minimum_cell, "count": count}


def _format_origins(answers: DelphiAnswers) -> str:
    codes = coding_queries.list_codes(answers.consultation).count()
    if not codes:
        return ""
    coders = Coding.objects.filter(code__consultation=answers.consultation).values("coder").distinct().count()
    first = ngettext("%(count)s code read in the open answers", "%(count)s codes read in the open answers", codes)
    by = ngettext("by %(count)s coder", "by %(count)s coders", coders)
    return f"{first % {'count': codes}} {by % {'count': coders}}."


def _list_rule_lines(answers: DelphiAnswers) -> Iterator[Line]:
    yield Line(_("Prior definition of consensus"), " ".join(rule_text.describe_rule(answers.consultation)))
    yield Line(_("Quantile method"), answers.rule.quantile)
    max_rounds = answers.rule.stop.rounds_at_most
    message = ngettext("%(count)s round at most", "%(count)s rounds at most", max_rounds or 0) % {"count": max_rounds}
    yield Line(_("Stopping criterion"), message if max_rounds else _("When opinions no longer change."))
    yield Line(_("“No opinion” and missing answers"), _("Counted separately; nothing is substituted for them."))
    yield Line(_("Hidden data"), _("Groups of fewer than %(count)s people.") % {"count": answers.rule.minimum_cell})
    yield checklist.build_protocol_deviations_line()


def _list_result_lines(answers: DelphiAnswers, judged: list[JudgedItem], turnout: PanelTurnout) -> Iterator[Line]:
    sent = [
        f"{number} : {_format_count(count)}" for number, count in zip(turnout.rounds, turnout.total.sent, strict=True)
    ]
    yield Line(_("Number of responses per round"), _("; ").join(sent))
    few = _("fewer than %(count)s") % {"count": answers.rule.minimum_cell}
    yield Line(
        _("Dropouts"),
        _("%(count)s of those invited") % {"count": few if turnout.stopped is None else turnout.stopped},
    )
    if not judged:
        return
    yield Line(_("Verdicts"), labels.summarize_verdicts(judged))
    settled = [
        f"{judged_item.item.number} ({judged_item.item.settled_in.number})"
        for judged_item in judged
        if judged_item.item.settled_in
    ]
    yield Line(_("Settled proposals, with the round that settled them"), ", ".join(settled))
    moving = [str(judged_item.item.number) for judged_item in judged if judged_item.is_stable is False]
    is_measured = any(each.is_stable is not None for each in judged)
    otherwise = _("No item.") if is_measured else _("Not known: no proposal could be compared between two rounds.")
    yield Line(_("Proposals whose answers were still changing"), ", ".join(moving) or otherwise)
    fragile = [str(judged_item.item.number) for judged_item in judged if judged_item.is_fragile]
    yield Line(_("Verdicts that dropouts could change"), ", ".join(fragile) or _("No verdict."))
