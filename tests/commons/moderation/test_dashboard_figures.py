"""Dashboard statistics: correct on small samples, without personal or exercise data."""

from datetime import UTC, datetime, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from boucle.commons.moderation.queries import dashboard, delays
from boucle.commons.moderation.queries.dashboard import StuckReason
from boucle.commons.moderation.queries.stats import Scope
from boucle.commons.search.models import EmptySearch, Visit
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import Reason, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, mutual_aid, plans, situations

pytestmark = pytest.mark.django_db

NOW = datetime(2027, 1, 19, 10, 0, tzinfo=UTC)
HOUR = 3600


@scenes.scene
def place() -> Territory:
    return contributions.commune()


def proposed(hours_ago: float, *, place: Territory | None = None, situation: Situation | None = None) -> Contribution:
    with clock.freeze(NOW - timedelta(hours=hours_ago)):
        return contributions.proposed(place, situation=situation).contribution


def decided(hours_ago: float, after: float, verb: str = "publish", **options: object) -> Contribution:
    """Proposed so long ago, decided `after` hours later."""
    row = proposed(hours_ago, **options)
    by = rules.Principal(user=accounts.coordinator(row.territory))
    with clock.freeze(NOW - timedelta(hours=hours_ago - after)):
        if verb == "publish":
            return lifecycle_actions.publish(contribution=row, by=by)
        if verb == "reject":
            return lifecycle_actions.reject(contribution=row, by=by, reason=Reason.ADVERTISING)
        return lifecycle_actions.return_to_author(contribution=row, by=by, question="À quelle heure ?")


def board(territory: Territory, situation: Situation | None = None) -> dashboard.Dashboard:
    with clock.freeze(NOW):
        return dashboard.build_dashboard(Scope(territory, situation))


def test_a_percentile_is_a_value_that_was_measured() -> None:
    assert delays.compute_percentile([], 0.5) is None
    assert delays.compute_percentile([7], 0.9) == 7
    assert delays.compute_percentile([4, 1, 3, 2], 0.5) == 2
    assert delays.compute_percentile(range(1, 11), 0.9) == 9


def test_nothing_gives_no_figure_instead_of_zero() -> None:
    shown = board(contributions.metropole())
    assert (shown.counts.proposed, shown.counts.waiting, shown.stuck_total) == (0, 0, 0)
    assert shown.delay == dashboard.DelayStats(None, 0, None, None)
    assert shown.oldest is None
    assert shown.by_theme == []


def test_one_decision_has_a_median_and_no_ninth_decile() -> None:
    row = decided(30, after=7)
    shown = board(row.territory)
    assert shown.delay == dashboard.DelayStats(None, 1, 7 * HOUR, None)
    assert [(one.theme, one.median) for one in shown.by_theme] == [(row.theme, 7 * HOUR)]


def test_ten_decisions_have_a_ninth_decile() -> None:
    for hours in range(1, 11):
        decided(40, after=hours)
    shown = board(contributions.commune())
    assert (shown.delay.decided, shown.delay.median, shown.delay.p90) == (10, 5 * HOUR, 9 * HOUR)


def test_the_database_ranks_delays_as_percentiles_do(place: Territory) -> None:
    scope, since = Scope(place), NOW - timedelta(days=7)
    for hours in (0, 5, 3, 3, 9, 1, 40, 2, 3, 8, 12, 7):
        with clock.freeze(NOW):
            assert dashboard.compute_delay_since(scope, since) == dashboard.summarize_delays(
                None, delays.list_recent_decisions(scope)
            )
        decided(41, after=hours)


def test_only_the_first_decision_counts() -> None:
    row = decided(30, after=2, verb="return")
    author = rules.Principal(user=accounts.coordinator(row.territory))
    with clock.freeze(NOW - timedelta(hours=10)):
        lifecycle_actions.revise(contribution=row, content={"text": "À midi."}, by=author)
    with clock.freeze(NOW - timedelta(hours=1)):
        lifecycle_actions.publish(contribution=row, by=author)
    assert board(row.territory).delay == dashboard.DelayStats(None, 1, 2 * HOUR, None)


def test_the_week_before_is_counted_apart() -> None:
    decided(30, after=5)
    decided(24 * 9, after=11)
    decided(24 * 20, after=3)
    shown = board(contributions.commune())
    assert (shown.delay.median, shown.before.median) == (5 * HOUR, 11 * HOUR)


def test_the_last_seven_days_are_counted_by_outcome() -> None:
    decided(30, after=1)
    decided(31, after=1, verb="reject")
    proposed(20)
    decided(24 * 8, after=1)
    shown = board(contributions.commune()).counts
    assert (shown.proposed, shown.published, shown.rejected, shown.undecided) == (3, 1, 1, 1)
    assert (shown.waiting, shown.to_decide) == (1, 1)


def test_the_flow_is_reconstructed_backwards_from_the_backlog() -> None:
    decided(24 * 3, after=24)
    proposed(24 * 2)
    proposed(2)
    days = {one.day.day: (one.proposed, one.published, one.backlog) for one in board(contributions.commune()).flow}
    assert (days[16], days[17], days[18], days[19]) == ((1, 0, 1), (1, 1, 1), (0, 0, 1), (1, 0, 2))
    assert len(days) == 11


def test_a_commune_without_any_fiche_is_silent() -> None:
    outer, talkative, mute = contributions.metropole(), contributions.commune("Bron"), contributions.commune("Oullins")
    decided(26, after=1, place=talkative)
    proposed(1, place=talkative)
    found = {one.name: one for one in board(outer).communes}
    assert found[mute.name].has_no_fiches
    assert (found[talkative.name].total, found[talkative.name].public) == (2, 1)
    assert found[talkative.name].by_day[-2:] == (1, 1)
    assert [one.name for one in board(outer).silent] == [mute.name]


def test_a_request_for_help_does_not_count_as_a_fiche_of_a_silent_commune() -> None:
    place = mutual_aid.place()
    mutual_aid.need(place)
    found = board(place)
    assert (len(found.silent), found.silent_total) == (1, 1)


def test_coverage_counts_published_fiches_under_the_root_of_their_theme() -> None:
    with clock.freeze(NOW - timedelta(hours=3)):
        row = contributions.contribution(State.PUBLISHED, theme=contributions.theme("repas-chauds").slug)
    proposed(1)
    shown = board(row.territory)
    assert shown.coverage == {(row.territory_id, contributions.theme("manger").pk): 1}


def test_stuck_items_have_a_reason(place: Territory) -> None:
    nobody = proposed(1, place=place)
    accounts.referent(place, contributions.theme())
    accounts.coordinator(place)
    late = proposed(60, place=place)
    climbed = proposed(59, place=place)
    with clock.freeze(NOW - timedelta(hours=5)):
        lifecycle_actions.set_next_assignee(climbed)
        climbed.save()
    returned = decided(58, after=1, verb="return", place=place)
    proposed(3, place=place)
    found = {one.contribution.pk: one.why for one in board(place).stuck}
    assert found == {
        nobody.pk: StuckReason.NOBODY,
        late.pk: StuckReason.LATE,
        climbed.pk: StuckReason.ESCALATED,
        returned.pk: StuckReason.RETURNED,
    }
    assert board(place).stuck_total == 4
    assert board(place).counts.late == 3
    assert board(place).oldest == NOW - timedelta(hours=60)


def test_a_claimed_fiche_is_shown_as_being_handled(place: Territory) -> None:
    referent = accounts.referent(place, contributions.theme())
    row = proposed(60, place=place)
    with clock.freeze(NOW - timedelta(minutes=5)):
        lifecycle_actions.claim(contribution=row, user=referent)
    assert [one.why for one in board(place).stuck] == [StuckReason.HELD]


def test_an_absent_referent_is_an_explanation(place: Territory) -> None:
    until = (NOW + timedelta(days=6)).date()
    accounts.referent(place, contributions.theme(), absent_until=until)
    proposed(60, place=place)
    assert [one.absent_until for one in board(place).stuck] == [until]


def test_an_exercise_is_counted_only_in_its_own_dashboard(place: Territory) -> None:
    exercise = situations.exercise(place)
    proposed(1, place=place, situation=exercise)
    assert board(place).counts.proposed == 0
    assert board(place).communes[0].has_no_fiches
    assert board(place, exercise).counts.proposed == 1


def test_a_neighbour_is_not_counted() -> None:
    neighbour = contributions.commune("Oullins")
    proposed(1, place=neighbour)
    assert board(contributions.commune("Bron")).counts.proposed == 0
    assert board(contributions.metropole()).counts.proposed == 1


def test_searches_that_found_nothing_show_when_they_are_frequent(place: Territory) -> None:
    today = NOW.date()
    EmptySearch.objects.create(territory=place, words="groupe électrogène", day=today, count=3)
    EmptySearch.objects.create(territory=place, words="groupe électrogène", day=today - timedelta(days=1), count=2)
    EmptySearch.objects.create(territory=place, words="dialyse", day=today, count=4)
    EmptySearch.objects.create(territory=place, words="vieux", day=today - timedelta(days=30), count=9)
    found = board(place).searches
    assert [(one.words, one.times, one.places, one.share) for one in found] == [("groupe électrogène", 5, 1, 1.0)]


def test_visits_are_counted_by_day(place: Territory) -> None:
    Visit.objects.create(territory=place, day=NOW.date(), count=40)
    found = board(place).visits
    assert (len(found), found[-1].pages, found[0].pages) == (14, 40, 0)


def test_the_number_of_queries_does_not_grow(place: Territory) -> None:
    accounts.coordinator(place)
    proposed(60, place=place)
    with CaptureQueriesContext(
        connection,
    ) as few:
        board(place)
    for hours in range(1, 20):
        proposed(60 + hours, place=place)
        decided(50 + hours, after=2, place=place)
    with CaptureQueriesContext(connection) as many:
        board(place)
    assert len(many) == len(few) <= 18


def test_plan_sections_are_not_counted_as_proposed_listings(place: Territory) -> None:
    with clock.freeze(NOW):
        plan = plans.plan(place)
        plans.draft(plan)
        plans.section(plan)
        proposed(0, place=place)
        found = dashboard.build_dashboard(Scope(place))
    today = found.flow[-1]
    assert (today.proposed, today.published, today.backlog) == (1, 0, 1)
    assert (found.counts.proposed, found.communes[0].total) == (1, 1)
