"""Parse free-text opening hours into OpenStreetMap syntax: `du lundi au vendredi de 9h à 12h`, `24h/24`.

Text without hours (`sur rendez-vous`, `tous les jours`) becomes a comment in that syntax and is never reported as open.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import lru_cache

from opening_hours import OpeningHours, ParserError  # type: ignore[attr-defined]  # missing from the stubs

from boucle.foundation.core import text
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells import weekly_hours
from boucle.foundation.files.cells.result import ParsedCell

MAX_REMARK_LENGTH = 200
DAY_NAMES = (
    "lundi|lun|lu|monday|mon|mo", "mardi|mar|ma|tuesday|tues|tue|tu", "mercredi|mer|me|wednesday|wed|we",
    "jeudi|jeu|je|thursday|thurs|thur|thu|th", "vendredi|ven|ve|friday|fri|fr", "samedi|sam|sa|saturday|sat",
    "dimanche|dim|di|sunday|sun|su",
)  # fmt: skip
DAY_NUMBERS = {name: day for day, names in enumerate(DAY_NAMES) for name in names.split("|")}
DAY_GROUPS = {"every": range(7), "workdays": range(5), "weekend": (5, 6)}
DAY_KINDS = {"day", "holidays", *DAY_GROUPS}
HOLIDAYS = 7  # index of public holidays, treated as an eighth day
TOKENS = re.compile(
    r"(?P<all_day>24\s?h?\s?(?:/|sur)\s?24\s?h?|jour et nuit|day and night|24 hours(?: a day)?|nuit et jour)\b"
    r"|(?P<every>(?:tous les|chaque) jours?(?: de la semaine)?|every ?day|daily|7\s?(?:j(?:ours?)?)?\s?(?:/|sur)\s?7"
    r"(?:\s?j(?:ours?)?)?|toute la semaine|all week)\b"
    r"|(?P<workdays>(?:tous les |les )?jours ouvr(?:es|ables)|en semaine|week ?days|working days)\b"
    r"|(?P<weekend>(?:le |les )?week[- ]?ends?)\b"
    r"|(?P<holidays>(?:les )?(?:jours? )?feries?|(?:public |bank )?holidays)\b"
    r"|(?P<also>(?:et|ou|and|or) )?(?P<asked>(?:uniquement |seulement |only )?(?:sur|avec|by|on|with)"
    r" (?:rendez[- ]vous|r\.?d\.?v\.?|appointment)(?: only| uniquement| seulement)?)"
    r"|(?P<closed>ferm(?:es|ee|e|eture)|closed|off)\b"
    r"|(?P<except>sauf|hors|except(?:e|ion)?|excluding)\b"
    rf"|(?P<day>{'|'.join(sorted(DAY_NUMBERS, key=len, reverse=True))})\b\.?(?: ?:)?"
    r"|(?P<time>midi|noon|minuit|midnight|\d{1,2}\s?h(?:eures?)?\s?\d{2}\b|\d{1,2}\s?h(?:eures?|rs?)?\b"
    r"|\d{1,2}[:.]\d{2}(?::00)?(?:\s?h)?\b|\d{1,2}(?!\d))(?:\s?(?P<half>[ap])\.?m\b\.?)?"
    r"|(?P<to>-|–|—|\ba\b|\bau\b|\bto\b|\buntil\b|\btill?\b|\bthrough\b|jusqu'(?:a|au)\b)"
    r"|[\s,;/&+.:|()]+|\b(?:et|and|puis|then|de|du|des|d'|le|les|la|l'|on|the|from|ouvert(?:ure|es?|s)?|open"
    r"|horaires?|opening hours|hours|non[- ]stop|sans interruption)(?:(?<=')|\b)"
)
# In “lundi : | mardi : 14h-16h”, Monday must not share Tuesday's hours.
ANY_DAY = rf"\b(?:{'|'.join(DAY_NAMES)})\b\.?"
BLANK_DAY = re.compile(rf"({ANY_DAY}) ?:[ |;,/–—-]*(?={ANY_DAY}|$)")
OSM_DAYS = re.compile(r"24/7|\b(Mo|Tu|We|Th|Fr|Sa|Su)\b")
ONE_AM = 60
SEVEN_AM = 7 * 60
EXPLICIT_MORNING = re.compile(r"(?<![\d:h.])0[1-7]\s?[h:]|\d\s?a\.?m\b")
AMBIGUOUS_NOTE = _("“%(cell)s” may mean night or afternoon hours: it is kept as a remark. Write 14h, or 02h.")
NO_DAYS_NOTE = _("“%(cell)s” names no day of the week: it is kept as a remark. Add the days, or “every day”.")
NO_HOURS_NOTE = _("“%(cell)s” gives no hours: it is kept as a remark.")
UNPARSABLE_NOTE = _("“%(cell)s” cannot be read as hours: it is kept as a remark.")


@dataclass
class Rule:
    days: set[int] = field(default_factory=set)
    spans: list[weekly_hours.Span] = field(default_factory=list)
    is_closed: bool = False
    remark: str = ""

    @property
    def has_hours(self) -> bool:
        return bool(self.spans) or self.is_closed


@lru_cache(maxsize=512)  # the rows of an import repeat the same few hours
def parse_opening_hours(cell: str) -> ParsedCell[str]:
    """Return an OpenStreetMap expression; unparsable text becomes a comment, with `is_unclear` set."""
    value = " ".join(text.clean(cell).split())
    if not value or value in {"-", "?", "/"}:
        return ParsedCell()
    if _is_osm_expression(value):
        return ParsedCell(value)
    folded = text.fold(value).replace("’", "'")
    remark = _format_remark(value)
    try:
        rules = _parse_rules(BLANK_DAY.sub(r"\1 ferme; ", folded))
        if not EXPLICIT_MORNING.search(folded) and any(
            _may_be_afternoon(span) for rule in rules for span in rule.spans
        ):
            return ParsedCell(remark, AMBIGUOUS_NOTE, {"cell": value}, is_unclear=True)
        expression = _format_rules(rules)
    except weekly_hours.HoursError:
        return keep_unparsed(value)
    return ParsedCell(expression) if expression else ParsedCell(remark, NO_HOURS_NOTE, {"cell": value})


@lru_cache(maxsize=512)
def parse_weekly_hours(cell: str) -> ParsedCell[str]:
    """Parse like `parse_opening_hours`, but turn hours without days into a comment.

    OpenStreetMap syntax would read `9h-12h` as every day, including Sunday, which is rarely meant.
    """
    parsed = parse_opening_hours(cell)
    value = text.clean_line(cell)
    try:
        kinds = {kind for kind, _value in _tokenize(text.fold(value).replace("’", "'"))}
    except weekly_hours.HoursError:
        return parsed
    if parsed.note or "time" not in kinds or kinds & {"day", *DAY_GROUPS} or OSM_DAYS.search(value):
        return parsed
    return ParsedCell(_format_remark(value), NO_DAYS_NOTE, {"cell": value}, is_unclear=True)


def keep_unparsed(value: str) -> ParsedCell[str]:
    """Return the text as a quoted OpenStreetMap comment, marked as unclear, with a note for the user."""
    return ParsedCell(_format_remark(value), UNPARSABLE_NOTE, {"cell": value}, is_unclear=True)


def _format_remark(value: str) -> str:
    return '"' + value.replace('"', "'")[:MAX_REMARK_LENGTH] + '"'


def _may_be_afternoon(span: weekly_hours.Span) -> bool:
    """Return True for hours such as "2h-5h", which usually mean 14:00 to 17:00."""
    return span[0] >= ONE_AM and span[1] <= SEVEN_AM


def _is_osm_expression(value: str) -> bool:
    try:
        OpeningHours(value)
    except ParserError:
        return False
    return True


def _parse_rules(folded: str) -> list[Rule]:
    """Parse opening hours into rules. Raise HoursError on an unknown word or invalid hours."""
    tokens = list(_tokenize(folded))
    builder = RuleBuilder(next((kind for kind, _value in tokens if kind in {"time", "all_day", *DAY_KINDS}), ""))
    index = 0
    while index < len(tokens):
        kind, value = tokens[index]
        if kind in {"except", *DAY_KINDS}:
            days, index = _consume_days(tokens, index + (kind == "except"))
            (builder.exclude_days if kind == "except" else builder.add_days)(days)
            continue
        if kind == "time":
            builder.add_span(_parse_span(tokens, index))
            index += 2
        else:
            builder.add_keyword(kind, value)
        index += 1
    rules = [rule for rule in [*builder.rules, builder.rule] if rule != Rule()]
    # Reject a text in which some hours have no day, such as “9h-12h lundi et 14h-17h”.
    if len({bool(rule.days) for rule in rules if rule.spans}) > 1 and rules[0].days:
        raise weekly_hours.HoursError("unreadable")
    return rules


class RuleBuilder:
    """Groups tokens into rules, each of which gives some days and their hours.

    `first` is the type of the text's first day or time token, such as "day" or "time". The builder needs it to know
    whether days come before their hours (“lundi 9h-12h”) or after them (“9h-12h le lundi”).
    """

    def __init__(self, first: str) -> None:
        self.is_hours_first = first not in DAY_KINDS
        self.rules: list[Rule] = []
        self.rule = Rule()
        self.excepted: Rule | None = None  # the last rule whose hours are followed by an exception

    def begin_rule(self) -> None:
        self.rules.append(self.rule)
        self.rule = Rule()

    def add_days(self, days: set[int]) -> None:
        if self.rule.has_hours and (self.rule.days or not (self.is_hours_first or self.rule.is_closed)):
            self.begin_rule()
        self.rule.days |= days

    def exclude_days(self, days: set[int]) -> None:
        self.rule.days = (self.rule.days or set(range(7))) - days
        self.excepted = self.rule if self.rule.spans else None
        if HOLIDAYS in days:
            self.rules.append(Rule({HOLIDAYS}, is_closed=True))

    def add_span(self, span: weekly_hours.Span) -> None:
        if self.is_hours_first and self.rule.days:
            self.begin_rule()
        if self.rule is self.excepted:  # “en semaine 9h-12h sauf mercredi 14h-17h”
            raise weekly_hours.HoursError("unreadable")
        self.rule.spans.append(span)

    def add_keyword(self, kind: str, value: str) -> None:
        if kind == "closed":
            if self.rule.has_hours or not self.rule.days:  # "fermé le lundi", after other days' hours
                self.begin_rule()
            self.rule.is_closed = True
        elif kind == "all_day":
            self.rule.spans.append((0, weekly_hours.MINUTES_PER_DAY))
        elif kind == "asked":
            self.rule.remark = value
        elif kind == "also":
            self.rules.append(Rule(self.rule.days, remark=value))
            self.begin_rule()


def _tokenize(folded: str) -> Iterator[tuple[str, str]]:
    index = 0
    while index < len(folded):
        match = TOKENS.match(folded, index)
        if match is None or match.end() == index:
            raise weekly_hours.HoursError("unreadable", folded)
        index = match.end()
        if match["asked"]:
            yield "also" if match["also"] else "asked", match["asked"]
        elif match["time"]:
            yield "time", f"{_parse_minutes(match['time'], match['half'] or '')}"
        elif match.lastgroup:
            yield match.lastgroup, match[match.lastgroup]


def _parse_minutes(value: str, half: str) -> int:
    if value in {"midi", "noon"}:
        return weekly_hours.NOON
    if value in {"minuit", "midnight"}:
        return weekly_hours.MINUTES_PER_DAY
    hour, minute = (int(each) for each in [*re.findall(r"\d+", value), "0"][:2])
    if hour > 24 or minute > 59 or (half and hour > 12):
        raise weekly_hours.HoursError("unreadable", value)
    return (hour % 12 + 12 * (half == "p") if half else hour) * 60 + minute


def _consume_days(tokens: list[tuple[str, str]], index: int) -> tuple[set[int], int]:
    days: set[int] = set()
    is_list = [kind for kind, _value in tokens[index : index + 5]] == ["day", "to", "day", "to", "day"]  # “lu-me-ve”
    while index < len(tokens):
        kind, value = tokens[index]
        if kind == "day":
            first = last = DAY_NUMBERS[value]
            if not is_list and [each for each, _value in tokens[index + 1 : index + 3]] == ["to", "day"]:
                last = DAY_NUMBERS[tokens[index + 2][1]]
                index = index + 2
            days |= {(first + step) % 7 for step in range((last - first) % 7 + 1)}
        elif kind == "holidays":
            days.add(HOLIDAYS)
        elif kind in DAY_GROUPS:
            days |= set(DAY_GROUPS[kind])
        elif kind != "to":
            break
        index += 1
    return days, index


def _parse_span(tokens: list[tuple[str, str]], index: int) -> weekly_hours.Span:
    if [kind for kind, _value in tokens[index + 1 : index + 3]] != ["to", "time"]:
        raise weekly_hours.HoursError("unreadable")
    opens = int(tokens[index][1]) % weekly_hours.MINUTES_PER_DAY
    closes = int(tokens[index + 2][1])
    return weekly_hours.build_span(opens, closes or weekly_hours.MINUTES_PER_DAY)


def _format_rules(rules: list[Rule]) -> str:
    """Format rules in OpenStreetMap syntax, or return "" if they have no hours. Later rules add to earlier ones."""
    if [rule.is_closed and not rule.days for rule in rules] == [True]:
        return "off"
    if not any(rule.spans for rule in rules):
        return ""
    week: list[list[weekly_hours.Span]] = [[] for _day in range(HOLIDAYS + 1)]
    remarks = [""] * 7
    otherwise = ""
    has_holidays = False
    timed_days = {day for rule in rules if rule.spans for day in rule.days}
    for rule in rules:
        # The rule names a day that has no hours, as in “samedi sur rendez-vous”.
        is_own_day = not rule.days <= timed_days
        if not rule.has_hours and (is_own_day or not rule.remark):
            raise weekly_hours.HoursError("unreadable")
        days = rule.days or set(range(7))
        has_holidays = has_holidays or HOLIDAYS in days
        for day in days:
            week[day] = [] if rule.is_closed else _merge_spans(week[day], rule.spans)
        if rule.remark and not rule.spans:
            otherwise = rule.remark
            continue
        for day in days - {HOLIDAYS}:
            remarks[day] = rule.remark
    parts = [weekly_hours.format_week(week[:HOLIDAYS], remarks)]
    if has_holidays:
        spans = ",".join(map(weekly_hours.format_span, week[HOLIDAYS]))
        parts.append(f"PH {spans or 'off'}")
    expression = "; ".join(part for part in parts if part)
    return f'{expression} || "{otherwise}"' if otherwise else expression


def _merge_spans(known: list[weekly_hours.Span], spans: list[weekly_hours.Span]) -> list[weekly_hours.Span]:
    """Add opening periods to those already known for a day. If they overlap, keep only the new ones."""
    try:
        return weekly_hours.sort_spans([*known, *spans])
    except weekly_hours.HoursError:
        return weekly_hours.sort_spans(spans)
