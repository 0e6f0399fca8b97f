"""Rewrite OpenStreetMap expressions that opening-hours-py would not evaluate as their authors intend.

The specification (https://wiki.openstreetmap.org/wiki/Key:opening_hours/specification) applies rules to whole days.
People, however, expect an overnight opening to continue past midnight, whatever the next day's rule says. Also, a rule
with only a comment, such as `"by appointment"`, must have the state "unknown" (section "rule modifiers").
"""

import re
from typing import NamedTuple

from boucle.foundation.files.cells.weekly_hours import DAYS, MINUTES_PER_DAY, format_time

DAY_NAMES = "|".join(DAYS)

SOLAR = "sunrise|sunset|dawn|dusk"
TIME = rf"(?:\d{{1,2}}:\d\d|{SOLAR}|\((?:{SOLAR})[+-]\d{{1,2}}:\d\d\))"
TIMES = rf"{TIME}(?:-{TIME})?\+?(?:/[\d:]+)?"
RULE = re.compile(
    rf'(?P<days>.*?)\s*(?P<times>{TIMES}(?:,{TIMES})*)?\s*(?P<state>open|closed|off|unknown)?\s*(?P<comment>"[^"]*")?'
)
RULE_SEPARATOR = re.compile(r'("[^"]*")|\s*(;|\|\||,(?=\s))\s*')
TIME_RANGE = re.compile(r"(\d{1,2}):(\d\d)-(\d{1,2}):(\d\d)")
DAY_SELECTOR = rf"(?:{DAY_NAMES}|PH|SH)(?:-(?:{DAY_NAMES}))?(?:\[[-\d,]+\])?"
HOLIDAY_ON_WEEKDAY = re.compile(rf"\b(?:PH|SH)\s+(?:{DAY_NAMES})\b")  # holidays that fall on a given weekday
SEPARATORS = {"": "", ";": "; ", ",": ", ", "||": " || "}
WEEKDAYS_ONLY = re.compile(rf"(?:24/7|(?:{DAY_NAMES}|[-,\s])*)")


class Rule(NamedTuple):
    """One rule, such as `Mo-Fr 09:00-12:00 closed "comment"`, with the separator before it."""

    separator: str  # `;` overrides earlier rules for its days, `,` adds to them, `||` is a fallback
    days: str
    times: str
    state: str
    comment: str

    @property
    def is_closed(self) -> bool:
        return self.state in {"closed", "off"}

    @property
    def is_uncertain(self) -> bool:
        return bool(self.comment) and not self.state

    def serialize(self, times: str = "", state: str = "") -> str:
        pieces = (self.days, times or self.times, state or self.state, self.comment)
        return " ".join(piece for piece in pieces if piece)


def _parse_rules(expression: str) -> list[Rule]:
    found: list[Rule] = []
    between = ""
    begins = 0
    for separator in [*RULE_SEPARATOR.finditer(expression), None]:
        if separator is not None and separator[1]:
            continue  # separators inside a comment do not count
        parsed = RULE.fullmatch(expression[begins : separator.start() if separator else None].strip())
        assert parsed is not None, "every part of a rule may be missing, and its days may be anything"
        found.append(Rule(between, *(part or "" for part in parsed.groups())))
        if separator is not None:
            between = separator[2]
            begins = separator.end()
    return found


def fix_list_spacing(expression: str) -> str:
    """Remove the spaces in lists such as `Mo, We, Fr 09:00-12:00` and `Mo 08:00-12:00, 14:00-18:00`.

    In the strict syntax, a comma followed by a space starts a new rule, which would change the meaning.
    """
    listed = re.sub(rf"\b({DAY_SELECTOR}),\s+(?=(?:{DAY_NAMES}|PH|SH)\b)", r"\1,", expression)
    return re.sub(r"(?<=\d),\s+(?=\d{1,2}:\d\d)", ",", listed)


def rewrite_for_evaluation(expression: str) -> str:
    """Rewrite an expression so that opening-hours-py evaluates it as its author intended."""
    all_rules = _parse_rules(expression)
    # The library would read this as every holiday plus every such weekday.
    parsed = [rule for rule in all_rules if not HOLIDAY_ON_WEEKDAY.search(rule.days)]
    day_start = max((_get_overnight_end(rule.times) for rule in parsed), default=0)
    if (
        not day_start
        and len(parsed) == len(all_rules)
        and not any(rule.is_uncertain or rule.separator == "||" for rule in parsed)
    ):
        return expression
    return "".join(_rewrite_rule(rule, day_start) for rule in parsed).lstrip(";,| ") or "off"


def add_explicit_unknown(expression: str) -> str:
    """Prepare an expression for export, by adding `unknown` to the rules that have a comment but no state.

    Other programs would otherwise treat "by appointment" as open. Normalising puts `24/7` before a lone comment; that
    prefix is removed, because people read it as always open.
    """
    if '"' not in expression:
        return expression
    parsed = [
        rule._replace(days="") if rule.days == "24/7" and (rule.is_uncertain or rule.state == "unknown") else rule
        for rule in _parse_rules(expression)
    ]
    return "".join(SEPARATORS[rule.separator] + rule.serialize(state="unknown" * rule.is_uncertain) for rule in parsed)


def _rewrite_rule(rule: Rule, day_start: int) -> str:
    """Rewrite one rule for the library, so that it does not cut short the previous day's overnight hours.

    `day_start` is the minute after midnight at which the latest overnight opening ends. The rewritten rule overrides
    earlier rules only from that minute.
    """
    state = "unknown" if rule.is_uncertain else rule.state
    if rule.separator == "||" and rule.days == "24/7":  # the library would stop evaluating at `24/7`
        return " || " + rule._replace(days="Mo-Su").serialize(state=state)
    if rule.separator != ";" or not day_start:
        return SEPARATORS[rule.separator] + rule.serialize(state=state)
    full_day = f"{format_time(day_start)}-{format_time(day_start + MINUTES_PER_DAY)}"
    if rule.is_closed:
        return ", " + rule.serialize(times=rule.times or full_day)
    reset_rule = f"{rule.days} {full_day} closed".strip()
    return f", {reset_rule}, {rule.serialize(times=rule.times or '00:00-24:00', state=state)}"


def has_overnight_hours(expression: str) -> bool:
    return any(_get_overnight_end(rule.times) for rule in _parse_rules(expression))


def _get_overnight_end(times: str) -> int:
    """Return the latest closing time that falls after midnight, in minutes. Return 0 if there is none."""
    latest = 0
    for match in TIME_RANGE.finditer(times):
        from_hour, from_minute, to_hour, to_minute = map(int, match.groups())
        opens = from_hour * 60 + from_minute
        closes = to_hour * 60 + to_minute
        if closes <= opens or closes > MINUTES_PER_DAY:
            latest = max(latest, closes % MINUTES_PER_DAY)
    return latest


def varies_by_week(expression: str) -> bool:
    """Return whether the hours differ from week to week, for example with seasons, holidays or sunsets."""
    return any(
        WEEKDAYS_ONLY.fullmatch(rule.days) is None or re.search(SOLAR, rule.times) is not None
        for rule in _parse_rules(expression)
    )


def extract_school_holiday_hours(expression: str) -> str:
    """Return the hours that apply during school holidays.

    The result is "" if none are given, and "unknown" if they vary by day. The library cannot evaluate these rules,
    because it has no school calendar.
    """
    holiday_rules = (
        [rule for rule in _parse_rules(expression) if re.search(r"\bSH\b", rule.days)] if "SH" in expression else []
    )
    if not holiday_rules:
        return ""
    is_of_every_day = len(holiday_rules) == 1 and set(holiday_rules[0].days.split(",")) <= {"SH", "PH"}
    return (holiday_rules[0]._replace(days="").serialize() or "24/7") if is_of_every_day else "unknown"
