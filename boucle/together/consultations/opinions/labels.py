"""Summaries and caveats on an opinion map's page."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import formatting
from boucle.together.consultations import queries
from boucle.together.consultations.engine.opinions import Why
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.opinions.charts import GROUP_LETTERS, StatementChart, get_group_label
from boucle.together.consultations.opinions.maps import OpinionMap, OwnPosition

MAX_RELATIVE_INTERVAL = 0.5  # a group is unstable if its size interval is wider than this share of its size
MIN_HOLD_SHARE = 0.8  # a group recovered in a smaller share of resamples is unstable
SKEW_RATIO = 1.25  # a group is mentioned if it is over- or under-represented by this ratio


def summarize_map(opinion_map: OpinionMap, bridging: list[StatementChart]) -> str:
    if not opinion_map.clustering.count:
        return explain_no_groups(opinion_map)
    return f"{describe_group_count(opinion_map.clustering.count)} {_describe_bridging_statements(bridging)}"


def describe_group_count(count: int) -> str:
    return _("%(count)s opinion groups stand out.") % {"count": count}


def _describe_bridging_statements(bridging: list[StatementChart]) -> str:
    if not bridging:
        return _("No statement unites them yet.")
    message = ngettext(
        "Yet they agree on one thing: “%(first)s”",
        "Yet they agree on %(count)s things, beginning with: “%(first)s”",
        len(bridging),
    )
    return message % {"count": formatting.format_integer(len(bridging)), "first": bridging[0].text}


def explain_no_groups(opinion_map: OpinionMap) -> str:
    values = {"votes": opinion_map.limits.votes, "smallest": opinion_map.limits.smallest}
    sentences = {
        Why.FEW_PEOPLE: _(
            "Not enough votes yet: a map needs at least two groups of %(smallest)s people who voted on %(votes)s "
            "statements or more."
        ),
        Why.SAME_VOTES: _("Everybody votes the same: there is nothing to distinguish groups by."),
        Why.SMALL_GROUPS: _(
            "No clear groups: a few people stand apart, fewer than %(smallest)s, and they are not shown by themselves."
        ),
        Why.NOT_APART: _("No clear groups: opinions form one cloud, and any border would cut through it."),
        Why.NOT_STABLE: _("No clear groups: a similar set of people would have given different groups."),
    }
    return sentences[opinion_map.clustering.why or Why.FEW_PEOPLE] % values


def format_map_counts(opinion_map: OpinionMap) -> str:
    message = ngettext("%(count)s statement", "%(count)s statements", len(opinion_map.statements))
    cast = ngettext("%(count)s vote", "%(count)s votes", opinion_map.cast)
    people = ngettext("%(count)s person", "%(count)s people", opinion_map.people)
    parts = [(people, opinion_map.people), (message, len(opinion_map.statements)), (cast, opinion_map.cast)]
    return ", ".join(text % {"count": formatting.format_integer(number)} for text, number in parts) + "."


def list_caveats(opinion_map: OpinionMap) -> list[str]:
    caveats = [
        message
        for group in range(opinion_map.clustering.count)
        if (message := _describe_unstable_group(opinion_map, group))
    ]
    if opinion_map.unplaced_count:
        few = ngettext(
            "%(count)s person voted on fewer than %(votes)s statements and has no group.",
            "%(count)s people voted on fewer than %(votes)s statements and have no group.",
            opinion_map.unplaced_count,
        )
        caveats.append(
            few % {"count": formatting.format_integer(opinion_map.unplaced_count), "votes": opinion_map.limits.votes}
        )
    return caveats


def _describe_unstable_group(opinion_map: OpinionMap, group: int) -> str:
    if not opinion_map.bootstrap.sizes:
        return ""
    (low, high) = opinion_map.bootstrap.sizes[group]
    size = opinion_map.sizes[group]
    held = opinion_map.bootstrap.recovered[group]
    if high - low <= MAX_RELATIVE_INTERVAL * size and held >= MIN_HOLD_SHARE:
        return ""
    message = _(
        "Group %(letter)s moves: between %(low)s and %(high)s people depending on the draw; it holds in %(held)s of "
        "the draws."
    )
    values = {
        "low": formatting.format_integer(low),
        "high": formatting.format_integer(high),
        "held": formatting.format_percentage(held),
    }
    return message % {"letter": GROUP_LETTERS[group], **values}


def describe_sample(turnout: queries.PublicTurnout) -> str:
    """Return a warning that the participants are self-selected, compared with the population if it is known."""
    sentences = [_("This is not a poll: participants are self-selected.")]
    if turnout.population and turnout.respondents:
        share = formatting.format_small_percentage(turnout.respondents / turnout.population)
        message = _("%(people)s took part, of %(population)s who live here: %(share)s.")
        people = formatting.format_people_count(turnout.respondents)
        sentences.append(
            message % {"people": people, "population": formatting.format_integer(turnout.population), "share": share}
        )
    return " ".join([*sentences, *_describe_skewed_groups(turnout)])


def _describe_skewed_groups(turnout: queries.PublicTurnout) -> list[str]:
    """Describe the two most over- or under-represented stakeholder groups, if every group's population is known."""
    if not all(entry.group.population for entry in turnout.groups):
        return []
    everybody = sum(entry.group.population or 0 for entry in turnout.groups)
    message = _("%(name)s: %(came)s of those who took part, %(lives)s of those it concerns.")
    skewed = []
    for entry in turnout.groups:
        if isinstance(entry.answered, int):
            sample = entry.answered / turnout.respondents
            population = (entry.group.population or 0) / everybody
            ratio = max(sample / population, population / sample if sample else 2 * SKEW_RATIO)
            shares = {"came": formatting.format_percentage(sample), "lives": formatting.format_percentage(population)}
            skewed.append((-ratio, entry.group.name, message % {"name": entry.group.name, **shares}))
    return [text for ratio, _name, text in sorted(skewed)[:2] if -ratio >= SKEW_RATIO]


def describe_own_position(opinion_map: OpinionMap, position: OwnPosition | None) -> str:
    if position is None:
        return _("You have not voted yet, or your votes are not on this map yet: it is refreshed every few seconds.")
    votes = ngettext("You voted on %(count)s statement", "You voted on %(count)s statements", position.seen)
    voted = votes % {"count": formatting.format_integer(position.seen)}
    if position.group < 0:
        return (
            _("%(votes)s: too few to be in a group.") % {"votes": voted}
            if opinion_map.clustering.count
            else f"{voted}."
        )
    message = _("%(votes)s: you are in group %(letter)s.") % {"votes": voted, "letter": GROUP_LETTERS[position.group]}
    if position.shares:
        message = _("%(votes)s: you are in group %(letter)s, in %(share)s of the draws.") % {
            "votes": voted,
            "letter": GROUP_LETTERS[position.group],
            "share": formatting.format_percentage(position.shares[position.group]),
        }
    return (
        f"{message} {get_group_label(opinion_map, position.group)}." if position.group in opinion_map.names else message
    )


def build_recompute_command(consultation: Consultation, opinion_map: OpinionMap) -> str:
    limits = opinion_map.limits
    file = f"{consultation.contribution.reference}-votes.csv"
    return (
        f"boucle recompute opinions {file} --seed {limits.seed} --least-votes {limits.votes} "
        f"--smallest {limits.smallest} --resamples {limits.resamples}"
    )
