"""Report of an opinion map, built from the same map as its page."""

from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import formatting
from boucle.foundation.documents.blocks import Table
from boucle.together.consultations import queries
from boucle.together.consultations.models import Consultation, Item
from boucle.together.consultations.opinions import charts, group_names, labels, maps, stability_chart
from boucle.together.consultations.opinions.charts import StatementChart
from boucle.together.consultations.opinions.maps import OpinionMap
from boucle.together.consultations.results import checklist, report, sections
from boucle.together.consultations.results.report import Line, Report, Section


@dataclass(frozen=True)
class MapData:
    consultation: Consultation
    opinion_map: maps.OpinionMap
    items: dict[int, Item]


def build_opinions_report(consultation: Consultation) -> Report:
    """Build the report. Raise NotReadyError while the map is being computed in the background."""
    turnout = queries.get_public_turnout(consultation)
    data = _load_map_data(consultation) if turnout.respondents >= consultation.minimum_cell else None
    opinion_map = data.opinion_map if data is not None else None
    source = _(
        "We know of no reporting standard for opinion maps. Checklist adapted from the description of Polis by its "
        "authors (Small et al., Recerca 26, 2021). Information known to the platform is pre-filled; the rest is "
        "marked as missing."
    )
    lines = _list_checklist_lines(consultation, turnout, opinion_map)
    return report.build_report(consultation, _build_sections(consultation, turnout, data), source, lines)


def _load_map_data(consultation: Consultation) -> MapData:
    opinion_map = maps.get_or_compute_map(consultation)
    if opinion_map is None:
        raise report.NotReadyError
    return MapData(
        consultation,
        group_names.load_group_names(consultation, opinion_map),
        {item.number: item for item in consultation.items.all()},
    )


def _build_sections(
    consultation: Consultation, turnout: queries.PublicTurnout, data: MapData | None
) -> Iterator[Section]:
    yield from sections.list_intro_sections(consultation)
    yield sections.build_turnout_section(consultation, turnout, labels.describe_sample(turnout))
    if data is None:
        yield Section(_("Results"), sections.get_too_few_note())
    else:
        yield _build_outcome_section(data)
        yield from _build_group_sections(data) if data.opinion_map.clustering.count else _build_majority_sections(data)
        yield _build_stability_section(data)
        statements = sections.to_report_table(charts.build_statements_table(data.opinion_map, data.items))
        yield Section(_("All the statements"), (), statements)
    yield from sections.list_decision_sections(consultation)
    if data is not None:
        yield _build_recompute_section(data)


def _build_outcome_section(data: MapData) -> Section:
    opinion_map = data.opinion_map
    bridging = charts.build_bridging_charts(opinion_map, data.items)
    sentences = (
        labels.summarize_map(opinion_map, bridging),
        labels.format_map_counts(opinion_map),
    )
    ungrouped = opinion_map.people - sum(opinion_map.sizes)
    table = (
        sections.to_report_table(charts.build_groups_table(opinion_map, ungrouped))
        if opinion_map.clustering.count
        else None
    )
    return Section(_("Results"), (*sections.get_provisional_note(data.consultation), *sentences), table)


def _build_group_sections(data: MapData) -> Iterator[Section]:
    bridging_table = charts.build_bridging_table(data.opinion_map, data.items)
    none = _("No statement has a majority of every group on the same side. If you know one, submit it.")
    yield Section(
        _("Points of agreement between groups"),
        () if bridging_table else (none,),
        sections.to_report_table(bridging_table) if bridging_table else None,
    )
    head = (_("Group"), _("Statement"), _("In the group"), _("The others"))
    rows = tuple(
        (profile.name, _quote_statement(statement), *_list_labels(statement))
        for profile in charts.build_group_profiles(data.opinion_map, data.items)
        for statement in profile.statements
    )
    nothing = () if rows else (_("No statement sets it apart with enough certainty."),)
    caption = _("The two statements that set each group apart the most.")
    yield Section(
        _("What each group shares, and the others do not"), nothing, Table(caption, head, rows) if rows else None
    )


def _build_majority_sections(data: MapData) -> Iterator[Section]:
    rows = tuple(
        (_quote_statement(statement), *_list_labels(statement))
        for statement in charts.build_majority_charts(data.opinion_map, data.items)
    )
    message = _("Statements on which the majority is on the same side.")
    none = _("No statement has most people on the same side yet.")
    table = Table("", (_("Statement"), _("Everybody")), rows) if rows else None
    yield Section(_("What most people share"), (message if rows else none,), table)


def _quote_statement(statement: StatementChart) -> str:
    return _("“%(text)s”") % {"text": statement.text}


def _list_labels(statement: StatementChart) -> tuple[str, ...]:
    return tuple(stack.label for stack in statement.chart.rows)


def _build_stability_section(data: MapData) -> Section:
    stability = stability_chart.build_stability_figure(data.opinion_map)
    cautions = labels.list_caveats(data.opinion_map)
    if stability is None:
        message = _("No resampling was done: the stability of any groups is unknown.")
        return Section(_("Certainty"), (message, *cautions))
    return Section(
        _("Certainty"),
        (f"{stability.headline}. {stability.reading}", *cautions),
        sections.to_report_table(stability.table),
    )


def _build_recompute_section(data: MapData) -> Section:
    message = _("The anonymous votes, the program and the seed give exactly the same map on your computer.")
    files = (
        (_("Last votes, CSV"), "votes_csv"),
        (_("All votes, CSV"), "all_votes_csv"),
        (_("Statements, with both counts, CSV"), "statements_csv"),
        (_("The map, JSON"), "map_json"),
    )
    return sections.build_recompute_section(
        data.consultation, files, message, command=labels.build_recompute_command(data.consultation, data.opinion_map)
    )


def _list_checklist_lines(
    consultation: Consultation, turnout: queries.PublicTurnout, opinion_map: OpinionMap | None
) -> Iterator[Line]:
    yield from checklist.list_question_and_method_lines(consultation)
    yield from _list_statement_lines(consultation)
    yield from checklist.list_people_lines(consultation, turnout)
    yield Line(_("Participants compared with the population"), labels.describe_sample(turnout))
    yield checklist.build_dates_line(consultation)
    yield checklist.build_rule_line(consultation)
    if opinion_map is not None:
        yield from _list_count_lines(opinion_map)
    yield from _list_computation_lines()
    if opinion_map is not None:
        yield from _list_group_lines(opinion_map)
    yield from checklist.list_suppression_lines(consultation)
    yield checklist.build_protocol_deviations_line()
    yield from checklist.list_limitations_and_data_lines(
        _("Votes without names, statements, and the command with its seed.")
    )


def _list_statement_lines(consultation: Consultation) -> Iterator[Line]:
    yield Line(_("Who wrote the first statements, and what they left out"), key="origins")
    submitted = consultation.statements.count()
    asked = consultation.items.filter(source__isnull=False).count()
    message = ngettext(
        "Participants could submit their own: %(count)s was submitted, %(asked)s were asked of everybody.",
        "Participants could submit their own: %(count)s were submitted, %(asked)s were asked of everybody.",
        submitted,
    ) % formatting.format_integers(count=submitted, asked=asked)
    closed = _("Participants could not submit their own.")
    yield Line(
        _("Statements that participants submitted"),
        message if consultation.is_open_to_statements or submitted else closed,
    )
    yield Line(_("Who moderated statements, and by which policy"), key="moderation")
    withdrawn = formatting.format_integer(consultation.items.filter(is_withdrawn=True).count())
    yield Line(_("Statements set aside by moderation"), withdrawn)
    order = _("One at a time: new ones and those that divide come more often, and everybody may see them all.")
    yield Line(_("Order in which statements were shown"), order)


def _list_count_lines(opinion_map: OpinionMap) -> Iterator[Line]:
    yield Line(_("Number of people, statements and votes"), labels.format_map_counts(opinion_map))
    values = formatting.format_integers(last=float(np.sum(opinion_map.totals.seen)), cast=opinion_map.cast)
    both = _("%(last)s last votes, which count, of %(cast)s cast: changing one's mind is allowed.") % values
    yield Line(_("Both counts: last votes, and every vote"), both)
    placed = formatting.format_integers(placed=len(opinion_map.clustering.people), people=opinion_map.people)
    yield Line(_("Who has a place on the map"), _("%(placed)s of %(people)s people.") % placed)


def _list_computation_lines() -> Iterator[Line]:
    message = _(
        "Principal components of the last votes, a vote not seen taking the mean of its statement; k-means for each "
        "number of groups, compared by silhouette; what each group says by a two-proportion test; what joins them by "
        "the product of smoothed shares."
    )
    yield Line(_("How the map is computed"), message)


def _list_group_lines(opinion_map: OpinionMap) -> Iterator[Line]:
    summary = (
        labels.describe_group_count(opinion_map.clustering.count)
        if opinion_map.clustering.count
        else labels.explain_no_groups(opinion_map)
    )
    yield Line(_("How many groups, and whether “none” could be the answer"), summary)
    stability = stability_chart.build_stability_figure(opinion_map)
    yield Line(_("Stability of the groups"), f"{stability.headline}. {stability.reading}" if stability else "")
    drawn = _("Seed %(seed)s; the order of the votes changes nothing.") % {"seed": opinion_map.limits.seed}
    yield Line(_("Role of chance"), drawn)
    yield Line(_("Minimum size of a displayed group"), formatting.format_people_count(opinion_map.limits.smallest))
