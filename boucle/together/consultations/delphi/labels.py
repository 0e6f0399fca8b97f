"""Format a Delphi's numbers, verdicts and explanations."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import formatting
from boucle.together.consultations.delphi.item_stats import Feedback
from boucle.together.consultations.delphi.verdicts import DECISIVE_VERDICTS, JudgedItem
from boucle.together.consultations.engine.delphi_summary import Summary
from boucle.together.consultations.engine.delphi_types import Rule, Verdict

MAX_DECIMALS = 2


def format_number(number: float | None) -> str:
    return "–" if number is None else formatting.format_number(number, MAX_DECIMALS)


def format_share(share: float | None) -> str:
    return "–" if share is None else formatting.format_percentage(share)


def get_part_label(name: str) -> str:
    return {"low": _("Lowest"), "best": _("Most likely"), "high": _("Highest")}[name]


def format_answer_count(count: int) -> str:
    return ngettext("%(count)s answer", "%(count)s answers", count) % {"count": count}


def format_round_summary(feedback: Feedback) -> str:
    if feedback.invited:
        values = {"round": feedback.round, "answers": format_answer_count(feedback.n), "invited": feedback.invited}
        return _("Round %(round)s, %(answers)s of %(invited)s people invited.") % values
    return _("Round %(round)s, %(answers)s.") % {"round": feedback.round, "answers": format_answer_count(feedback.n)}


@dataclass(frozen=True)
class VerdictBadge:
    label: str
    style: str


@dataclass(frozen=True)
class VerdictPart:
    name: str
    mark: VerdictBadge
    text: str
    is_measured: bool = True  # False: it takes two rounds with enough answers


def get_item_badge(judged: JudgedItem) -> VerdictBadge:
    if judged.is_fragile:
        return VerdictBadge(
            _("Fragile agreement") if judged.verdict == Verdict.AGREED else _("Fragile rejection"), "is-warning"
        )
    if judged.verdict == Verdict.NO_CONSENSUS and judged.is_stable:
        return VerdictBadge(_("Disagreement"), "is-warning")
    return get_verdict_badge(judged.verdict)


def format_verdict(judged: JudgedItem) -> str:
    """Give the verdict with what a reader far from the results needs: “Delphi, round 2: Rejection, 0 % agree”."""
    values = {"round": judged.round, "verdict": get_item_badge(judged).label, "share": format_share(judged.share)}
    if judged.share is None or judged.verdict == Verdict.TOO_FEW:
        return _("Delphi, round %(round)s: %(verdict)s") % values
    return _("Delphi, round %(round)s: %(verdict)s, %(share)s agree") % values


def get_verdict_badge(verdict: Verdict) -> VerdictBadge:
    return {
        Verdict.AGREED: VerdictBadge(_("Agreement"), "is-success"),
        Verdict.REJECTED: VerdictBadge(_("Rejection"), "is-info"),
        Verdict.UNDECIDED: VerdictBadge(_("Neither for nor against"), ""),
        Verdict.NO_CONSENSUS: VerdictBadge(_("No consensus"), ""),
        Verdict.TOO_FEW: VerdictBadge(_("Too few opinions"), "is-warning"),
    }[verdict]


def summarize_verdicts(judged_items: Sequence[JudgedItem]) -> str:
    parts = list(filter(None, _format_verdict_counts(judged_items)))
    first = ngettext("Of %(count)s proposal", "Of %(count)s proposals", len(judged_items)) % {
        "count": len(judged_items)
    }
    return _("%(first)s: %(parts)s.") % {"first": first, "parts": ", ".join(parts)}


def _format_verdict_counts(judged_items: Sequence[JudgedItem]) -> Iterator[str]:
    agreed = [judged_item for judged_item in judged_items if judged_item.verdict == Verdict.AGREED]
    fragile = sum(judged_item.is_fragile for judged_item in agreed)
    if agreed:
        yield ngettext("%(count)s agreement", "%(count)s agreements", len(agreed)) % {"count": len(agreed)}
    if fragile:
        yield ngettext("%(count)s of them fragile", "%(count)s of them fragile", fragile) % {"count": fragile}
    split = sum(judged_item.verdict == Verdict.NO_CONSENSUS for judged_item in judged_items)
    rejected = sum(judged_item.verdict == Verdict.REJECTED for judged_item in judged_items)
    middle = sum(judged_item.verdict == Verdict.UNDECIDED for judged_item in judged_items)
    few = sum(judged_item.verdict == Verdict.TOO_FEW for judged_item in judged_items)
    if split:
        yield ngettext("%(count)s disagreement", "%(count)s disagreements", split) % {"count": split}
    if rejected:
        yield ngettext("%(count)s rejection", "%(count)s rejections", rejected) % {"count": rejected}
    if middle:
        yield ngettext("%(count)s neither for nor against", "%(count)s neither for nor against", middle) % {
            "count": middle
        }
    if few:
        yield ngettext("%(count)s with too few opinions", "%(count)s with too few opinions", few) % {"count": few}


def explain_verdict(judged: JudgedItem, rule: Rule) -> list[VerdictPart]:
    return [_explain_consensus(judged, rule), _explain_stability(judged, rule), _explain_dropouts(judged)]


def _explain_consensus(judged: JudgedItem, rule: Rule) -> VerdictPart:
    summary = judged.last.item.summary
    is_met = judged.verdict in (*DECISIVE_VERDICTS, Verdict.UNDECIDED)
    if judged.verdict == Verdict.TOO_FEW:
        values = {"count": format_number(summary.n), "minimum": format_number(rule.minimum_answers)}
        text = _("%(count)s opinions; the rule requires %(minimum)s.") % values
        return VerdictPart(_("Consensus"), VerdictBadge(_("Not known"), "is-warning"), text)
    badge = VerdictBadge(_("Reached"), "is-success") if is_met else VerdictBadge(_("Not reached"), "")
    return VerdictPart(
        _("Consensus"),
        badge,
        _("; ").join([*_describe_consensus_conditions(summary, rule), *_describe_interval(judged)]) + ".",
    )


def _describe_consensus_conditions(summary: Summary, rule: Rule) -> Iterator[str]:
    consensus = rule.consensus
    bands = rule.seventy_fifteen
    if bands:
        values = {"share": format_share(summary.high_share), "asked": format_share(bands.in_at_least)}
        values |= {"from": format_number(bands.high[0]), "to": format_number(bands.high[1])}
        yield _("%(share)s from %(from)s to %(to)s, %(asked)s required") % values
        yield _("%(share)s from %(from)s to %(to)s") % {
            "share": format_share(summary.low_share),
            "from": format_number(bands.low[0]),
            "to": format_number(bands.low[1]),
        }
    yield _("median %(mark)s") % {"mark": format_number(summary.median)}
    limits = (
        (_("middle half width %(value)s, %(asked)s allowed"), summary.iqr, consensus.iqr_at_most),
        (_("standard deviation %(value)s, %(asked)s allowed"), summary.sd, consensus.sd_at_most),
        (
            _("coefficient of variation %(value)s, %(asked)s allowed"),
            summary.coefficient_of_variation,
            rule.coefficient_at_most,
        ),
    )
    for message, value, limit in limits:
        if limit is not None:
            yield message % {"value": format_number(value), "asked": format_number(limit)}
    if consensus.share_at_least is not None:
        values = {"share": format_share(summary.commonest_share), "asked": format_share(consensus.share_at_least)}
        yield _("%(share)s give the most common score, %(asked)s required") % values
    if rule.ipras:
        is_split = summary.is_ipras_disagreement
        yield _("two camps by the RAND/UCLA test") if is_split else _("not two camps by the RAND/UCLA test")


def _describe_interval(judged: JudgedItem) -> Iterator[str]:
    interval = judged.last.item.interval
    if interval is not None:
        values = {"low": format_number(interval.low), "high": format_number(interval.high)}
        if values["low"] == values["high"]:
            yield _("other people like these would put the median at %(low)s too, 95 times in 100") % values
            return
        yield _("other people like these would put the median between %(low)s and %(high)s, 95 times in 100") % values


def _explain_stability(judged: JudgedItem, rule: Rule) -> VerdictPart:
    stability = judged.last.stability
    name = _("Stability")
    if stability is None:
        return VerdictPart(
            name,
            VerdictBadge(_("Not known"), "is-warning"),
            _("The question was asked once: it is not known whether opinions are still changing."),
            is_measured=False,
        )
    if stability.stable is None:
        text = _("Too few people answered twice (%(count)s) to tell whether opinions are still changing.")
        return VerdictPart(
            name, VerdictBadge(_("Not known"), "is-warning"), text % {"count": stability.n}, is_measured=False
        )
    badge = VerdictBadge(_("Stable"), "is-success") if stability.stable else VerdictBadge(_("Changing"), "is-warning")
    values = {"share": format_share(stability.histogram), "changed": stability.changed, "count": stability.n}
    text = _("The histogram shifted by %(share)s between the two rounds") % values
    if rule.stability.histogram_below is not None:
        text += _(", with less than %(asked)s allowed") % {"asked": format_share(rule.stability.histogram_below)}
    text += _("; ") + _("%(changed)s of the %(count)s people who answered twice changed their score") % values
    if rule.stability.kappa_at_least is not None:
        values |= {"kappa": format_number(stability.kappa), "asked": format_number(rule.stability.kappa_at_least)}
        text += _("; ") + _("kappa %(kappa)s, %(asked)s required") % values
    return VerdictPart(name, badge, text + ".")


def _explain_dropouts(judged: JudgedItem) -> VerdictPart:
    name = _("Dropouts")
    impact = judged.dropout_impact
    dropout = judged.last.dropout
    if impact is None or dropout is None:
        text = (
            _("Nobody who had an opinion dropped out.")
            if dropout
            else _("The question was asked once: nobody could drop out.")
        )
        return VerdictPart(name, VerdictBadge(_("None"), "is-success"), text, is_measured=dropout is not None)
    dropout_label = ngettext("%(count)s dropout", "%(count)s dropouts", impact.left) % {"count": impact.left}
    if impact.is_worst:
        text = (
            _("%(gone)s: too few to say what they thought.") % {"gone": dropout_label}
            + " "
            + _describe_worst_case(judged)
        )
    else:
        values = {
            "gone": dropout_label,
            "left": format_number(dropout.leavers.median),
            "stayed": format_number(dropout.stayers.median),
        }
        text = (
            _("%(gone)s; their median was %(left)s, that of those who stayed %(stayed)s.") % values
            + " "
            + _describe_previous_answers(judged)
        )
    return VerdictPart(
        name,
        VerdictBadge(_("No effect"), "is-success") if impact.holds else VerdictBadge(_("To be watched"), "is-warning"),
        text,
    )


def _describe_worst_case(judged: JudgedItem) -> str:
    impact = judged.dropout_impact
    assert impact is not None
    if impact.holds:
        return _("Even if they were all at the other end of the scale, the verdict would be the same.")
    return _("If they were all at the other end of the scale, the verdict would change (%(share)s would agree).") % {
        "share": format_share(impact.share)
    }


def _describe_previous_answers(judged: JudgedItem) -> str:
    impact = judged.dropout_impact
    assert impact is not None
    if impact.holds:
        return _("With their previous answers the verdict would be the same (%(share)s would agree).") % {
            "share": format_share(impact.share)
        }
    return _("With their previous answers agreement would be %(share)s, and the verdict would change.") % {
        "share": format_share(impact.share)
    }
