"""Feeds and Mastodon are polled with backoff, and their items reach the room."""

import json
from datetime import timedelta

import pytest
from django.db import IntegrityError, transaction

from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import Message, Source
from boucle.during.crisis.sources import fetchers
from boucle.during.crisis.sources.actions import poller
from boucle.during.crisis.sources.engine import backoff
from boucle.foundation.core import clock, http_client
from boucle.foundation.situations import actions as situations_actions
from tests import scenes
from tests.factories import contributions, rooms, sources
from tests.factories import situations as situations_factories
from tests.factories.rooms import Crew
from tests.factories.sources import Mastodon
from tests.factories.web import Reply, Web

LATER = timedelta(minutes=31)


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def list_texts() -> list[str]:
    return list(Message.objects.order_by("id").values_list("text", flat=True))


def wait_minutes(source: Source) -> int:
    source.refresh_from_db()
    return round((source.next_at - clock.now()).total_seconds() / 60)


def test_news_reach_the_room_once_and_an_unchanged_feed_is_not_sent_again(crew: Crew, server: Web) -> None:
    source = sources.watch(crew.room.situation.territory, server.address("/flux"))
    feed = sources.rss(("1", "Pont coupé"), ("2", "École fermée"))
    tagged = Reply(feed.content, headers={"ETag": '"a"', "Last-Modified": "Tue, 13 Jul 2021 12:00:00 GMT"})
    server.pages["/flux"] = lambda asked: Reply(status=304) if "if-none-match" in asked.headers else tagged
    assert poller.poll_due_sources() == 1
    assert poller.poll_due_sources() == 0  # not before its time
    assert list_texts() == ["École fermée", "Pont coupé"]
    assert wait_minutes(source) == 5
    with clock.freeze(clock.now() + LATER):
        assert poller.poll_due_sources() == 1
    asked = server.asked[1].headers
    assert (asked["if-none-match"], asked["if-modified-since"]) == ('"a"', "Tue, 13 Jul 2021 12:00:00 GMT")
    assert asked["user-agent"].startswith("Boucle (+http")
    server.pages["/flux"] = sources.rss(("3", "Eau coupée"), ("1", "Pont coupé"))
    with clock.freeze(clock.now() + 2 * LATER):
        poller.poll_due_sources()
    assert list_texts()[2:] == ["Eau coupée"]


def test_a_message_shows_its_source_and_no_personal_name(crew: Crew, server: Web) -> None:
    source = sources.watch(crew.room.situation.territory, server.address("/flux"))
    server.pages["/flux"] = sources.rss(("1", "Pont coup&eacute; & route barr&eacute;e"))
    poller.poll_due_sources()
    message = Message.objects.get()
    assert (message.text, message.address) == ("Pont coupé & route barrée", "https://bron.example/1")
    assert (message.source, message.origin) == (source, "watched")


@pytest.mark.django_db
def test_nothing_is_polled_without_an_active_situation(server: Web) -> None:
    crew = rooms.crew(is_exercise=True)
    place = crew.room.situation.territory
    sources.watch(place, server.address("/flux"))
    sources.watch(place, server.address("/alertes"), SourceType.ALERTS)
    poller.poll_due_sources()
    assert [asked.path for asked in server.asked] == ["/alertes"]  # warnings come before the crisis


def test_old_news_stay_out_of_a_new_situation(crew: Crew, server: Web) -> None:
    sources.watch(crew.room.situation.territory, server.address("/flux"))
    server.pages["/flux"] = sources.rss(("1", "Vide-grenier"), date="<pubDate>Mon, 05 Jan 2026 10:00:00 GMT</pubDate>")
    poller.poll_due_sources()
    assert list_texts() == []


def test_a_wrongly_declared_encoding_is_detected(crew: Crew, server: Web) -> None:
    place = crew.room.situation.territory
    for path, encoding, said in (("/a", "cp1252", "utf-8"), ("/b", "utf-8", "iso-8859-1"), ("/c", "utf-16", "utf-8")):
        server.pages[path] = sources.rss((path, f"Inondé{path}"), encoding=encoding, said=said)
        sources.watch(place, server.address(path))
    poller.poll_due_sources()
    assert sorted(list_texts()) == ["Inondé/a", "Inondé/b", "Inondé/c"]


def test_two_territories_that_watch_one_feed_fetch_it_once(crew: Crew, server: Web) -> None:
    other = situations_factories.situation(contributions.commune("Oullins"))
    for situation in (crew.room.situation, other):
        sources.watch(situation.territory, server.address("/flux"))
    server.pages["/flux"] = sources.rss(("1", "Pont coupé"))
    assert poller.poll_due_sources() == 1
    assert len(server.asked) == 1
    assert set(Message.objects.values_list("room", flat=True)) == {crew.room.pk, other.pk}


@pytest.mark.parametrize(
    ("reply", "trouble", "minutes", "is_on"),
    [
        (Reply(status=500), "500", 10, True),
        (Reply(status=503, headers={"Retry-After": "7200"}), "503", 10, True),
        (Reply(status=404), "404", 10, True),
        (Reply(status=429, headers={"Retry-After": "7200"}), "429", 120, True),
        (Reply(status=410), "410", 10, False),
        (Reply(b"<html><body>Page</body></html>"), "no feed", 10, True),
        (Reply(b""), "no feed", 10, True),
        (Reply(status=302, headers={"Location": "/flux"}), "redirections", 10, True),
    ],
)
def test_a_failure_is_recorded_and_the_source_backs_off(
    crew: Crew, server: Web, reply: Reply, trouble: str, minutes: int, is_on: bool
) -> None:
    source = sources.watch(crew.room.situation.territory, server.address("/flux"))
    server.pages["/flux"] = reply
    poller.poll_due_sources()
    assert wait_minutes(source) == minutes
    assert (source.error_type, source.is_on) == (trouble, is_on)


def test_a_failing_source_is_retried_within_ten_minutes_and_recovers_after_one_success(crew: Crew, server: Web) -> None:
    source = sources.watch(crew.room.situation.territory, server.address("/flux"))
    waits = []
    for _time in range(8):
        Source.objects.update(next_at=clock.now())
        poller.poll_due_sources()
        waits.append(wait_minutes(source))
    assert waits == [10] * 8
    server.pages["/flux"] = sources.rss(("1", "Pont coupé"))
    Source.objects.update(next_at=clock.now())
    poller.poll_due_sources()
    assert (wait_minutes(source), source.failures, source.error_type) == (5, 0, "")


@pytest.mark.parametrize("variety", SourceType.values)
def test_only_ecowatts_rate_limit_delays_a_retry_beyond_ten_minutes(variety: str) -> None:
    waits = {backoff.compute_backoff(variety, failures, timedelta(), is_throttled=False) for failures in range(1, 30)}
    assert max(waits) == timedelta(minutes=16 if variety == SourceType.ECOWATT else 10)


def test_a_hanging_or_oversized_feed_affects_only_its_own_poll(
    crew: Crew, server: Web, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(fetchers, "MAX_BYTES", 1000)
    source = sources.watch(crew.room.situation.territory, server.address("/flux"))
    server.pages["/flux"] = Reply(b"<rss>" + b" " * 2000)
    poller.poll_due_sources()
    assert (wait_minutes(source), source.error_type) == (10, "heavy")


def test_a_permanently_moved_feed_is_fetched_at_its_new_url(crew: Crew, server: Web) -> None:
    source = sources.watch(crew.room.situation.territory, server.address("/flux"))
    server.pages |= {"/flux": Reply(status=301, headers={"Location": "/b"}), "/b": sources.rss(("1", "Pont coupé"))}
    poller.poll_due_sources()
    source.refresh_from_db()
    assert source.address == server.address("/b")


def test_localhost_is_never_a_source(crew: Crew, server: Web, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(fetchers, "is_allowed_address", http_client.is_public_ip)
    source = sources.watch(crew.room.situation.territory, server.address("/flux"))
    poller.poll_due_sources()
    source.refresh_from_db()
    assert (source.error_type, server.asked) == ("inner", [])


def test_a_source_is_watched_once(crew: Crew, server: Web) -> None:
    place = crew.room.situation.territory
    sources.watch(place, server.address("/flux"))
    with pytest.raises(IntegrityError), transaction.atomic():
        sources.watch(place, server.address("/flux"))


def test_messages_stop_when_the_situation_closes(crew: Crew, server: Web) -> None:
    situation = crew.room.situation
    sources.watch(situation.territory, server.address("/flux"))
    situations_actions.close(situation=situation, by=crew.mayor, report={})
    assert poller.poll_due_sources() == 0
    assert server.asked == []


# Mastodon


def test_keyword_posts_are_paged_from_the_latest_known_one(crew: Crew, server: Web) -> None:
    mastodon = Mastodon(server, count=60)
    source = sources.watch(crew.room.situation.territory, server.address(""), SourceType.MASTODON, "inondation")
    poller.poll_due_sources()
    assert len(list_texts()) == 40  # the latest page: older posts are no news
    assert list_texts()[-1] == "Rue 60 sous l'eau\n#inondation"
    mastodon.posts += [mastodon.write(number) for number in range(61, 161)]
    Source.objects.update(next_at=clock.now())
    poller.poll_due_sources()
    source.refresh_from_db()
    assert (len(list_texts()), source.cursor, len(server.asked)) == (140, "160", 4)
    assert wait_minutes(source) == 2


def test_an_account_is_looked_up_once(crew: Crew, server: Web) -> None:
    Mastodon(server, count=3)
    source = sources.watch(crew.room.situation.territory, server.address(""), SourceType.MASTODON, "@mairie")
    for _time in range(2):
        Source.objects.update(next_at=clock.now())
        poller.poll_due_sources()
    source.refresh_from_db()
    assert (len(list_texts()), source.cursor) == (3, "42 3")
    assert [asked.path.rpartition("/")[2] for asked in server.asked] == ["lookup", "statuses", "statuses"]


def test_a_quota_that_is_nearly_spent_is_respected(crew: Crew, server: Web) -> None:
    reset = (clock.now() + timedelta(minutes=4)).isoformat()
    source = sources.watch(crew.room.situation.territory, server.address(""), SourceType.MASTODON, "inondation")
    server.pages["/api/v1/timelines/tag/inondation"] = Reply(
        b"[]", headers={"X-RateLimit-Remaining": "3", "X-RateLimit-Reset": reset}
    )
    poller.poll_due_sources()
    assert wait_minutes(source) == 4


@pytest.mark.shared
def test_recorded_mastodon_responses_are_parsed(crew: Crew, server: Web) -> None:
    recorded = json.loads((sources.SHARED / "flux" / "reponses-mastodon.json").read_text("utf-8"))
    answer = next(each for each in recorded if "/timelines/tag/" in each["demande"])
    content = json.dumps(answer["reponse"]).replace("http://localhost:3000", server.address("")).encode()
    server.pages["/api/v1/timelines/tag/hoot"] = Reply(content, headers=answer["entetes"])
    sources.watch(crew.room.situation.territory, server.address(""), SourceType.MASTODON, "hoot")
    with clock.freeze(clock.now()):
        poller.poll_due_sources()
    assert Source.objects.get().cursor == answer["reponse"][0]["id"]
