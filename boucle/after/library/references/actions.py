"""Import bibliographic references as articles, and check the links of public articles."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from urllib.parse import urlsplit

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.library.engine import items, link_probe
from boucle.after.library.engine.items import Item
from boucle.after.library.enums import ArticleType, Licence, LinkState
from boucle.after.library.models import Article, Check
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.text import shorten
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Origin, Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory

CHECK_INTERVAL = timedelta(days=30)
RETRY_INTERVAL = timedelta(days=2)  # after a failure
FAILURES_BEFORE_DEAD = 3  # in a row

MAX_TITLE_LENGTH = 120
SOURCE = "references"


@dataclass(frozen=True)
class ImportedReference:
    contribution: Contribution
    is_new: bool


@transaction.atomic
def import_reference(*, territory: Territory, user: User, item: Item) -> ImportedReference:
    """Create an article from a bibliographic reference in CSL-JSON, unless the reference was already imported.

    The article is published if the user may publish it. Raise PermissionDenied unless the user coordinates the
    territory.
    """
    accounts_rules.check_coordinate(user, territory.pk)
    key = _build_source_key(territory, item)
    contribution = Contribution.objects.filter(source=SOURCE, source_key=key).first()
    if contribution is not None:
        return ImportedReference(contribution, False)
    by = lifecycle_rules.Principal(user=user)
    proposal = lifecycle_actions.propose(
        kind="sheet",
        territory=territory,
        content=_build_reference_content(territory, item),
        by=by,
        origin=Origin.IMPORT,
        source=SOURCE,
        source_key=key,
    )
    return ImportedReference(publish_if_allowed(proposal.contribution, by), True)


def publish_if_allowed(contribution: Contribution, by: lifecycle_rules.Principal) -> Contribution:
    if not lifecycle_rules.can_move(contribution, Verb.PUBLISH, by):
        return contribution
    return lifecycle_actions.publish(contribution=contribution, by=by)


def _build_source_key(territory: Territory, item: Item) -> str:
    identity = str(item.get("DOI", "")).lower() or "|".join(items.get_fingerprint(item))
    return fit(Contribution, "source_key", f"{territory.code}:{identity}")


def _build_reference_content(territory: Territory, item: Item) -> dict[str, object]:
    """Build an article's content from a CSL item. The item's `note` is dropped because it may hold private comments."""
    title = str(item["title"])
    short = shorten(title, MAX_TITLE_LENGTH)
    return {
        "title": short,
        "text": _build_reference_text(item),
        "theme": "",
        "territory": territory.code,
        "language": item.get("language", "fr")[:5],
        "variety": ArticleType.REFERENCE.value,
        "licence": Licence.NOT_GIVEN.value,
        "authors": item.get("author", []),
        "keywords": fit(Article, "keywords", str(item.get("keyword", ""))),
        "link": _get_reference_url(item),
        "item": {name: value for name, value in item.items() if name != "note"},
    }


def _build_reference_text(item: Item) -> str:
    parts = (item.get("container-title"), item.get("publisher"), items.get_year(item))
    where = ", ".join(str(each) for each in parts if each)
    return text.clean(f"{item['title']}\n\n{where}\n\n{item.get('abstract', '')}").strip() or _("A reference.")


def _get_reference_url(item: Item) -> str:
    url = str(item.get("URL", ""))
    if url.startswith(("http://", "https://")):
        return url
    return f"https://doi.org/{item['DOI']}" if item.get("DOI") else ""


def check_links(*, limit: int, visit: Callable[[str], link_probe.ProbeResult] = link_probe.probe_url) -> int:
    """Check up to `limit` links that are due, and return the number checked."""
    urls = _list_due_links(limit)
    for url in urls:
        _record_check(url, visit(url))
    return len(urls)


def _list_due_links(limit: int) -> list[str]:
    """Return the URLs that are due for a check, at most one per host. URLs that were never checked come first."""
    now = clock.now()
    checks = {each.address: each for each in Check.objects.all()}
    linked = Article.objects.published().exclude(link="")
    by_host: dict[str, str] = {}
    rows = sorted(set(linked.values_list("link", flat=True)), key=lambda each: (each in checks, each))
    for url in rows:
        check = checks.get(url)
        interval = RETRY_INTERVAL if check is not None and check.failures else CHECK_INTERVAL
        if check is None or check.at + interval <= now:
            by_host.setdefault(urlsplit(url).netloc, url)
    return list(by_host.values())[:limit]


def _record_check(url: str, result: link_probe.ProbeResult) -> Check:
    """Save the result of probing a URL. A link is marked as gone only after several consecutive failures."""
    check = Check.objects.filter(address=url).first() or Check(address=url, state=LinkState.ANSWERS)
    check.failures = check.failures + 1 if result.state == LinkState.GONE else 0
    if result.state != LinkState.GONE or check.failures >= FAILURES_BEFORE_DEAD:
        check.state = result.state
    check.answer = result.answer
    check.at = clock.now()
    check.save()
    return check
