"""Check the links of public articles and record whether they still respond."""

from collections.abc import Callable
from datetime import timedelta
from urllib.parse import urlsplit

from boucle.after.library.engine import link_probe
from boucle.after.library.enums import LinkState
from boucle.after.library.models import Article, Check
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State

CHECK_INTERVAL = timedelta(days=30)
RETRY_INTERVAL = timedelta(days=2)  # after a failure
FAILURES_BEFORE_DEAD = 3  # consecutive


def check_links(*, limit: int, visit: Callable[[str], link_probe.ProbeResult] = link_probe.probe_url) -> int:
    """Check up to `limit` due links, at most one per host, and return how many. Safe to run again."""
    urls = _list_due_links(limit)
    for url in urls:
        _record_check(url, visit(url))
    return len(urls)


def _list_due_links(limit: int) -> list[str]:
    """Return due URLs, never-checked ones first, at most one per host."""
    now = clock.now()
    checks = {each.address: each for each in Check.objects.all()}
    linked = Article.objects.filter(contribution__state=State.PUBLISHED).exclude(link="")
    by_host: dict[str, str] = {}
    rows = sorted(set(linked.values_list("link", flat=True)), key=lambda each: (each in checks, each))
    for url in rows:
        check = checks.get(url)
        interval = RETRY_INTERVAL if check is not None and check.failures else CHECK_INTERVAL
        if check is None or check.at + interval <= now:
            by_host.setdefault(urlsplit(url).netloc, url)
    return list(by_host.values())[:limit]


def _record_check(url: str, visit: link_probe.ProbeResult) -> Check:
    """Record a result. A link is marked gone only after several consecutive failures."""
    check = Check.objects.filter(address=url).first() or Check(address=url, state=LinkState.ANSWERS)
    check.failures = check.failures + 1 if visit.state == LinkState.GONE else 0
    if visit.state != LinkState.GONE or check.failures >= FAILURES_BEFORE_DEAD:
        check.state = visit.state
    check.answer, check.at = visit.answer, clock.now()
    check.save()
    return check
