"""Count page views and zero-result searches anonymously, and summarise those searches for a situation's debrief."""

import ipaddress
import re
from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from django.db import connection, transaction
from django.db.models import Count, Q, Sum
from django.urls import reverse
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext_lazy as _

from boucle.commons.search import engine
from boucle.commons.search.counts import queries
from boucle.commons.search.enums import MIN_SEARCHERS
from boucle.commons.search.models import EmptySearch, Searcher
from boucle.foundation.core import clock, counters, text
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

PERSONAL_DATA = re.compile(r"\S*@\S*|\S*\d\S*|\S*//\S*|\bwww\.\S*")  # emails, URLs and anything with a digit
MAX_QUERY_LENGTH = 80
EMPTY_SEARCHES = "empty searches"
SEARCHER_RETENTION = timedelta(days=14)
IPV6_PREFIX_LENGTH = 64  # IPv6 clients keep this prefix when they rotate their address


def record_empty_search(*, territory: Territory, q: str, address: str) -> None:
    """Count a zero-result search once per IP address (`address`), after removing personal data from the query `q`.

    The count is buffered in memory and saved later by `save_searchers`.
    """
    words = _anonymize_query(q)
    if words:
        counters.increment(EMPTY_SEARCHES, (territory.pk, words, clock.today(), _hash_searcher(address, words)))


def _hash_searcher(address: str, words: str) -> str:
    try:
        found = ipaddress.ip_address(address)
        network = (
            str(ipaddress.ip_network(f"{found}/{IPV6_PREFIX_LENGTH}", strict=False)) if found.version == 6 else address
        )
    except ValueError:
        network = ""  # all visitors with an unknown IP address count as one person
    return _compute_hmac(f"{network} {words}")


def _compute_hmac(words: str) -> str:
    return salted_hmac("boucle.search.searcher", words, algorithm="sha256").hexdigest()[:32]


def _anonymize_query(q: str) -> str:
    """Return the query's words in lower case and without accents. Numbers, emails and URLs are removed."""
    tokens = engine.tokenize_query(PERSONAL_DATA.sub(" ", q))
    return " ".join(text.fold(word) for word in tokens)[:MAX_QUERY_LENGTH].strip()


@transaction.atomic
def save_searchers(counts: Mapping[tuple[int, str, date, str], int]) -> None:
    """Save zero-result searches as hashes. Each key is (territory id, query, day, hash of the searcher).

    A query's text is stored only once MIN_SEARCHERS different people have searched for it.
    """
    Searcher.objects.bulk_create(
        (
            Searcher(territory_id=territory, words=_compute_hmac(words), person=person, day=day)
            for territory, words, day, person in sorted(counts)
        ),
        ignore_conflicts=True,
    )
    for territory, words, day in sorted({key[:3] for key in counts}):
        same = Searcher.objects.filter(territory=territory, words=_compute_hmac(words))
        # Lock the rows, in case another process is counting the same query.
        list(same.select_for_update().values_list("pk"))
        if same.count() >= MIN_SEARCHERS and (new := same.filter(is_counted=False).update(is_counted=True)):
            save_empty_searches({(territory, words, day): new})


@transaction.atomic
def purge_searchers() -> None:
    """Delete the expired hashes, and the queries that fewer than MIN_SEARCHERS people searched for."""
    Searcher.objects.filter(day__lte=clock.today() - SEARCHER_RETENTION).delete()
    counted = EmptySearch.objects.order_by().values("territory", "words").annotate(people=Sum("count"))
    for rare in counted.filter(people__lt=MIN_SEARCHERS):
        EmptySearch.objects.filter(territory=rare["territory"], words=rare["words"]).delete()


@transaction.atomic
def save_empty_searches(counts: Mapping[tuple[int, str, date], int]) -> None:
    _upsert_counts("search_emptysearch", ("territory_id", "words", "day"), counts)


@transaction.atomic
def save_visits(counts: Mapping[tuple[int, date], int]) -> None:
    _upsert_counts("search_visit", ("territory_id", "day"), counts)


def _upsert_counts(table: str, keys: tuple[str, ...], counts: Mapping[Any, int]) -> None:
    """Add the counts to their rows, in key order so that two processes cannot deadlock."""
    columns = ", ".join(keys)
    placeholders = ", ".join(["%s"] * (len(keys) + 1))
    sql = (
        f"INSERT INTO {table} ({columns}, count) VALUES ({placeholders})"
        f" ON CONFLICT ({columns}) DO UPDATE SET count = {table}.count + excluded.count"
    )
    with connection.cursor() as cursor:
        cursor.executemany(sql, [(*key, number) for key, number in sorted(counts.items())])


def list_visit_facts(situation: Situation) -> list[Fact]:
    page = reverse("moderation:dashboard", args=[situation.territory.slug])
    visits = queries.count_visits(situation)
    return [Fact(_("Pages viewed by the public"), visits, "", page)] if visits else []


def list_search_facts(situation: Situation) -> list[Fact]:
    """Return a situation's search statistics in one query.

    An exercise has no statistics, because the public's searches are unrelated to the exercise.
    """
    if situation.nature not in PUBLIC_NATURES:
        return []
    counts = _count_empty_searches(situation)
    if counts["all"] is None:
        return []
    page = reverse("moderation:dashboard", args=[situation.territory.slug])
    return [
        Fact(
            _("People whose search found nothing, where at least five searched for the same thing"),
            counts["all"],
            "",
            page,
        ),
        Fact(_("Distinct searches with no results, made by five or more people"), counts["often"], "", page),
    ]


def _count_empty_searches(situation: Situation) -> dict[str, int | None]:
    """Count the zero-result searches made during the situation.

    In the result, "all" is the number of searches, or None if there were none. "often" is the number of distinct
    queries made at least MIN_SEARCHERS times.
    """
    days = queries.get_days(situation)
    empty_searches = EmptySearch.objects.filter(territory__outward__outside=situation.territory_id, day__range=days)
    by_words = empty_searches.order_by().values("words").annotate(times=Sum("count"))
    return by_words.aggregate(all=Sum("times"), often=Count("words", filter=Q(times__gte=MIN_SEARCHERS)))
