"""Coverage and clocks, on plain values."""

from datetime import date, timedelta
from xml.etree import ElementTree

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from boucle.before.plans.law import engine
from boucle.before.plans.law.engine import Answer, DatedMilestone, Status, Verdict, WaffleChart, WaffleRow
from boucle.before.plans.law.regimes import (
    BilingualText,
    Chapter,
    Checklist,
    Clock,
    LegalRegime,
    LegalText,
    Point,
    Version,
)
from boucle.foundation.figures.engine import figure

TODAY = date(2027, 1, 21)
SINCE = date(2019, 7, 7)
A_DAY = timedelta(days=1)
TEXT = BilingualText("dit", "said")
SHORT = settings(max_examples=80)


def checklist(*codes: str) -> Checklist:
    version = Version(SINCE, [LegalText(TEXT, SINCE, "")])
    chapters = [Chapter("one", TEXT, [Point(code, TEXT, "1", SINCE) for code in codes])]
    return Checklist(LegalRegime("small", "BE", TEXT, [version], chapters, []), version, chapters, [])


def whole() -> Answer:
    return Answer("a", "section", True)


def part() -> Answer:
    return Answer("a", "section", False)


@pytest.mark.parametrize(
    ("answers", "verdict"),
    [
        ([], Verdict.MISSING),
        ([whole()], Verdict.COVERED),
        ([part(), whole()], Verdict.COVERED),
        ([part()], Verdict.PARTIAL),
        ([part(), part()], Verdict.PARTIAL),
    ],
)
def test_a_point_has_the_verdict_of_its_best_answer(answers: list[Answer], verdict: Verdict) -> None:
    assert engine.compute_verdict(answers) == verdict


def test_points_are_counted_by_verdict() -> None:
    answers = [whole(), Answer("b", "s", False), Answer("c", "s", True), Answer("elsewhere", "s", True)]
    found = engine.evaluate_checklist(checklist("a", "b", "c", "d", "e"), answers)
    assert found.counts == {"covered": 2, "partial": 1, "unreviewed": 0, "missing": 2}
    assert [found.chapters[0].count(verdict) for verdict in Verdict] == [2, 1, 0, 2]
    assert [len(line.answers) for line in found.lines] == [1, 1, 1, 0, 0]


ANSWERS = st.lists(
    st.builds(
        Answer,
        st.sampled_from("abcd"),
        st.just("s"),
        st.booleans(),
    ),
    max_size=8,
)
RANK = {Verdict.MISSING: 0, Verdict.PARTIAL: 1, Verdict.COVERED: 2}


@SHORT
@given(ANSWERS, ANSWERS)
def test_each_point_has_one_verdict_and_one_more_answer_never_uncovers_it(
    some: list[Answer], more: list[Answer]
) -> None:
    points = checklist("a", "b", "c")
    before, after = (
        engine.evaluate_checklist(points, some),
        engine.evaluate_checklist(points, some + more),
    )
    assert sum(before.counts.values()) == 3
    for old, new in zip(before.lines, after.lines, strict=True):
        assert RANK[new.verdict] >= RANK[old.verdict]


@SHORT
@given(ANSWERS)
def test_the_order_of_answers_does_not_matter(answers: list[Answer]) -> None:
    points = checklist("a", "b", "c")
    turned = engine.evaluate_checklist(points, answers[::-1])
    assert [line.verdict for line in turned.lines] == [
        line.verdict for line in engine.evaluate_checklist(points, answers).lines
    ]


def clock(kind: str = "again", months: int = 6, due_on: date | None = None) -> Clock:
    return Clock(
        "c", TEXT, kind, "law", "1", SINCE, months=months, due_on=due_on, counts_from=["adopted"], done_by=["contacts"]
    )


@pytest.mark.parametrize(
    ("facts", "is_done", "is_due_again"),
    [
        ([], False, False),
        ([("contacts", TODAY)], True, False),
        ([("contacts", TODAY, False)], False, False),
        ([("contacts", TODAY - 200 * A_DAY)], False, True),
        ([("contacts", TODAY - A_DAY), ("revised", TODAY)], False, True),
    ],
)
def test_a_duty_is_done_only_while_a_confirmed_date_is_valid(facts, is_done, is_due_again) -> None:
    made = checklist()
    point = Point("a", TEXT, "1", SINCE, proved_by=["contacts"], renewed_after=["revised"])
    asked = Checklist(made.regime, made.version, [Chapter("one", TEXT, [point])], [clock()])
    [duty] = engine.evaluate_duties(asked, [DatedMilestone(*each) for each in facts], TODAY)
    assert (duty.is_done, duty.is_due_again) == (is_done, is_due_again)
    assert not engine.evaluate_checklist(asked, [whole()]).lines


def test_an_empty_section_answers_nothing() -> None:
    assert engine.compute_verdict([Answer("a", "section", True, is_empty=True)]) == Verdict.MISSING


def adopted(on: date) -> DatedMilestone:
    return DatedMilestone("adopted", on)


def contacts(on: date) -> DatedMilestone:
    return DatedMilestone("contacts", on)


def test_without_a_fact_a_clock_waits() -> None:
    assert engine.evaluate_clock(clock(), [], TODAY).status == Status.IDLE
    assert engine.evaluate_clock(clock(), [DatedMilestone("posted", TODAY)], TODAY).status == Status.IDLE


def test_a_recurring_clock_counts_from_the_last_completion() -> None:
    facts = [adopted(date(2020, 1, 1)), contacts(date(2026, 7, 30)), contacts(date(2025, 1, 1))]
    found = engine.evaluate_clock(clock(), facts, TODAY)
    assert (found.status, found.due_on, found.days) == (Status.SOON, date(2027, 1, 30), 9)
    assert found.done_on == date(2026, 7, 30)


def test_a_recurring_clock_is_done_while_the_next_deadline_is_far() -> None:
    found = engine.evaluate_clock(clock(), [contacts(date(2027, 1, 14))], TODAY)
    assert (found.status, found.done_on, found.due_on) == (Status.DONE, date(2027, 1, 14), date(2027, 7, 14))


def test_a_recurring_clock_never_completed_counts_from_the_first_adoption() -> None:
    found = engine.evaluate_clock(clock(months=60), [adopted(date(2026, 1, 1)), adopted(date(2021, 12, 28))], TODAY)
    assert (found.status, found.due_on, found.days) == (Status.LATE, date(2026, 12, 28), -24)


def test_a_one_off_clock_is_done_for_good() -> None:
    found = engine.evaluate_clock(clock("once", 24), [adopted(date(2020, 1, 1)), contacts(date(2024, 1, 1))], TODAY)
    assert (found.status, found.done_on, found.due_on) == (Status.DONE, date(2024, 1, 1), None)
    ahead = engine.evaluate_clock(clock("once", 24), [adopted(date(2026, 1, 1))], TODAY)
    assert (ahead.status, ahead.due_on) == (Status.AHEAD, date(2028, 1, 1))


def test_a_follow_up_clock_restarts_after_each_fact() -> None:
    facts = [adopted(date(2026, 1, 10)), contacts(date(2026, 2, 1))]
    assert engine.evaluate_clock(clock("after", 3), facts, TODAY).status == Status.DONE
    again = engine.evaluate_clock(clock("after", 3), [*facts, adopted(date(2026, 9, 1))], TODAY)
    assert (again.status, again.due_on, again.days) == (Status.LATE, date(2026, 12, 1), -51)


def test_a_fixed_day_needs_no_fact() -> None:
    due = clock("fixed", 0, date(2026, 11, 26))
    found = engine.evaluate_clock(due, [], TODAY)
    assert (found.status, found.days) == (Status.LATE, -56)
    assert engine.evaluate_clock(due, [contacts(date(2026, 3, 1))], TODAY).status == Status.DONE


def test_a_posting_period_runs_until_its_date_and_is_never_late() -> None:
    stay = clock("stay", 2)
    running = engine.evaluate_clock(stay, [adopted(date(2027, 1, 1))], TODAY)
    assert (running.status, running.due_on) == (Status.AHEAD, date(2027, 3, 1))
    over = engine.evaluate_clock(stay, [adopted(date(2026, 11, 21))], TODAY)
    assert (over.status, over.done_on) == (Status.DONE, TODAY)


def test_months_end_on_the_last_day_of_a_shorter_month() -> None:
    assert engine.add_months(date(2026, 8, 31), 6) == date(2027, 2, 28)
    assert engine.add_months(date(2027, 8, 31), 6) == date(2028, 2, 29)


DAYS = st.dates(date(1990, 1, 1), date(2060, 12, 31))
FACTS = st.lists(st.builds(DatedMilestone, st.sampled_from(["adopted", "contacts", "posted"]), DAYS), max_size=8)
CLOCKS = st.builds(clock, st.sampled_from(["once", "again", "after", "stay"]), st.integers(1, 120))


@SHORT
@given(CLOCKS, FACTS, DAYS)
def test_a_clock_is_late_if_and_only_if_its_deadline_is_past(
    each: Clock, facts: list[DatedMilestone], today: date
) -> None:
    found = engine.evaluate_clock(each, facts, today)
    assert (found.status == Status.LATE) == (found.due_on is not None and found.due_on < today)
    assert found.due_on is None or found.days == (found.due_on - today).days
    assert found.due_on is None or (found.from_on is not None and found.due_on > found.from_on)


@SHORT
@given(CLOCKS, FACTS, DAYS)
def test_the_order_of_facts_does_not_matter(each: Clock, facts: list[DatedMilestone], today: date) -> None:
    assert engine.evaluate_clock(each, facts, today) == engine.evaluate_clock(each, facts[::-1], today)


@SHORT
@given(FACTS, DAYS, DAYS)
def test_doing_it_again_never_brings_the_deadline_nearer(facts: list[DatedMilestone], today: date, done: date) -> None:
    before = engine.evaluate_clock(clock(), [*facts, contacts(date(1990, 1, 1))], today)
    after = engine.evaluate_clock(clock(), [*facts, contacts(date(1990, 1, 1)), contacts(done)], today)
    assert before.due_on is not None and after.due_on is not None and after.due_on >= before.due_on


@SHORT
@given(DAYS, st.integers(1, 240))
def test_months_keep_the_day_or_take_the_last_one(day: date, months: int) -> None:
    due = engine.add_months(day, months)
    assert (due.year * 12 + due.month) - (day.year * 12 + day.month) == months
    assert due.day == day.day or (due + A_DAY).day == 1


def test_each_point_has_its_square_and_eleven_need_a_second_line() -> None:
    verdicts = [Verdict.COVERED] * 8 + [Verdict.PARTIAL, Verdict.UNREVIEWED, Verdict.MISSING]
    image = WaffleChart(
        [WaffleRow("Contacts", "8 of 11", verdicts), WaffleRow("Risks", "0 of 0", [])], dict.fromkeys(Verdict, "w")
    )
    drawn = ElementTree.fromstring(figure.render_svg("k", image, "title", "description"))
    assert [len(drawn.findall(f"./{tag}")) for tag in ("rect", "line", "svg", "text")] == [8 + 2 + 1 + 1, 1, 0, 4]
    assert max(float(rect.get("y", 0)) + 12 for rect in drawn.findall("./rect")) <= image.height
    assert len(image.legend) == 4


def test_the_chart_is_as_high_as_the_reference() -> None:
    six = WaffleChart([WaffleRow("Chapter", "1 of 1", [Verdict.COVERED])] * 6, {})
    assert six.height == 268
