"""One test for each rule that decides who is safe."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from boucle.during.cases.engine.standing import Facts, Stay, compute_standing

NOON = datetime(2026, 7, 1, 12, tzinfo=UTC)


def at(hour):
    return NOON + timedelta(hours=hour)


@dataclass
class News:
    pk: int  # also its hour
    status: str
    source: str = "call"
    place: str = ""
    seen_at: datetime | None = None
    counts: dict | None = None
    is_unanswered: bool = False
    asks_visit: bool = False
    is_displaced: bool | None = None

    @property
    def at(self):
        return at(self.pk)


def compute(*updates, kind="household", largest_entry=2, **facts):
    return compute_standing(Facts(kind=kind, largest_entry=largest_entry, **facts), updates, at(9))


def test_good_news_from_before_the_order_does_not_count():
    assert compute(News(1, "left"), since=at(2)).status == "to_warn"
    assert compute(News(3, "left"), since=at(2)).status == "left"


def test_a_round_does_not_reset_a_grave_status_or_presence_in_a_shelter():
    for news in (News(1, "hospital"), News(1, "arrived", "shelter")):
        assert compute(news, News(2, "to_warn", "round"), since=at(2)).status == news.status


def test_a_grave_status_gives_way_only_to_somebody_who_has_seen_it():
    unseen = compute(News(1, "missing"), News(2, "left"))
    assert (unseen.status, unseen.rival) == ("missing", "left")
    assert compute(News(1, "missing"), News(2, "left", seen_at=at(1))).status == "left"


def test_bad_news_of_somebody_who_had_left_shows_both():
    standing = compute(News(1, "left"), News(2, "help"))
    assert (standing.status, standing.rival) == ("help", "left")


def test_one_camper_in_a_shelter_does_not_make_the_campsite_safe():
    assert compute(News(1, "arrived", "shelter"), kind="site", instruction="leave").status == "to_warn"


def test_linked_entries_count_as_the_largest():
    assert compute(registered=2, largest_entry=3, stays=[Stay(size=2), Stay(size=2)]).headcount == 4


def test_somebody_who_is_asked_again_keeps_their_last_place():
    standing = compute(News(1, "left", place="chez sa fille"), News(2, "to_warn", "round"), instruction="leave")
    assert (standing.status, standing.place) == ("to_warn", "chez sa fille")


def test_being_well_at_home_is_not_safe_under_an_order_to_leave():
    assert [compute(News(1, "well"), instruction=each).status for each in ("leave", "")] == ["warned", "well"]


def test_a_sites_people_in_a_shelter_have_left_and_arrived():
    site = {"kind": "site", "largest_entry": 10, "instruction": "leave"}
    partial = compute(**site, stays=[Stay(size=4), Stay(size=3, is_present=False)])
    assert (partial.status, partial.counts) == ("to_warn", {"left": 4, "arrived": 4, "missing": 0})
    assert compute(**site, stays=[Stay(size=10)]).status == "arrived"
    assert compute(News(1, "help"), **site, stays=[Stay(size=10)]).status == "help"


def test_news_of_a_person_at_home_expires_and_sooner_on_life_support():
    ends = [compute(News(0, "well"), kind="person", is_fragile=each).expires_at for each in (False, True)]
    assert ends == [at(24), at(12)] and compute(News(0, "hospital"), kind="person").expires_at is None


def test_neither_a_round_nor_the_return_lowers_the_count_of_evacuees():
    assert compute(News(1, "left"), instruction="leave").evacuated == 2 and compute(News(1, "left")).evacuated == 0
    assert compute(News(2, "to_warn", "round"), instruction="leave", evacuated=2).evacuated == 2
    assert compute(News(2, "well"), instruction="return", evacuated=2).evacuated == 2


def test_nobody_is_safe_in_a_shelter_that_is_itself_evacuated():
    standing = compute(News(1, "arrived", "shelter"), stays=[Stay(size=2, unsafe_shelter="Gymnase")])
    assert (standing.status, standing.place) == ("to_warn", "Gymnase")


def test_three_unanswered_calls_need_a_visit_and_one_does_on_life_support():
    missed = [News(hour, "", is_unanswered=True) for hour in (1, 2, 3)]
    assert [compute(*missed[:count], kind="person").visit_at for count in (2, 3)] == [None, at(3)]
    assert compute(missed[0], kind="person", is_fragile=True).visit_at == at(1)


def test_only_checked_news_cancels_a_visit():
    asked = News(1, "", asks_visit=True)
    later = (News(2, "to_warn", "round"), News(2, "well", "sms"), News(2, "well"), News(2, "hospital"))
    assert [compute(asked, each, kind="person").visit_at for each in later] == [at(1), at(1), None, None]


def test_somebody_without_a_phone_is_visited_but_not_in_the_evacuated_home_that_they_left():
    facts = {"kind": "person", "has_phone": False, "since": at(2)}
    assert compute(**facts).visit_at == at(4)
    assert compute(News(2, "to_warn", "round"), instruction="leave", evacuated=1, **facts).visit_at is None
