"""Open a page again with one of its lists too long for it, and read whether it says so."""

import re
from collections import Counter, defaultdict
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from unittest import mock
from urllib.parse import urljoin

from lxml import html

from tests.sweeps import exchanges, limits, routes
from tests.sweeps.exchanges import Exchange
from tests.tiers import IS_EXHAUSTIVE

ROUTES_PER_LIMIT = 2 if IS_EXHAUSTIVE else 1
IN_CI = ("during.", "crisis/", "mutual_aid/", "foundation.tasks.")  # with every paginator
# These limits may leave rows out without a word.
UNSAID = {
    "it bounds a search or a calculation, not a list that is shown": """
        commons.moderation.engine:CONTEXT_WORDS commons.search.fulltext.related:MAX_KEY_STEMS
        commons.search.fulltext.similarity:MAX_KEY_STEMS commons.search.lists.filters:SIGNATURE_BYTES
        during.mutual_aid.matching.candidates:MAX_OFFERS_COMPARED foundation.actors.queries.suggestions:SHORTLIST_SIZE
        foundation.territories.addresses.coverage:MAX_LISTED_STREETS
    """,
    "it is a drawing, which can hold only so much": """
        before.dominos.runs.charts:MAX_BARS before.dominos.runs.snapshot:MAX_NUMBERED_MARKS
        before.town.findings.views:MAX_LINES during.crisis.alerts.public_map:MAX_ZONES
        during.crisis.maps.house_dots:MAX_STREETS foundation.actors.queries.ties:MAX_TIES
    """,
    "it is a summary or the latest few, and the whole list has its own page": """
        before.dominos.runs.losses:MAX_LOSSES before.plans.sections.changes:MAX_CHANGES
        commons.moderation.queries.situation_public:LATEST_COUNT consultations/facilitate/dashboard.html:3
        during.crisis.reports.comparison:MAX_HIGHLIGHTS during.crisis.workspace.overview:MAX_ENTRIES
        during.crisis.workspace.views.open_items:INBOX_FICHES during.mutual_aid.board.views:QUEUE_SIZE
        site/sidebar.html:4
    """,
    "it offers the latest or the nearest to choose from": """
        after.lessons.queries:MAX_EVENTS after.lessons.reviews.queries:MAX_REVIEW_CHOICES
        after.library.sessions.synthesis:MAX_SESSIONS before.plans.copying.queries:MAX_SOURCES
        before.plans.interview.forms:MAX_RECORDED before.plans.sheets.blocks:MAX_FALLBACKS
        before.plans.team.actions:MAX_CANDIDATES commons.search.global_search.views:MAX_SITUATIONS
        during.crisis.maps.queries:MAX_SIGNALS during.crisis.maps.queries:MAX_STREETS
        during.crisis.workspace.key_figures:MAX_PREPARED_SHELTERS
    """,
    "it is a feed, or its heading says that it is recent": """
        commons.opendata.exports.responses:atom.MAX_ENTRIES during.crisis.alerts.queries:MAX_FEED_ENTRIES
        during.crisis.shelters.views.shelters:MAX_ACCESSES
    """,
    "the page gives the true total, whether or not the list is cut": """
        before.dominos.runs.snapshot:MAX_NAMES commons.moderation.queries.queue:MAX_ITEMS
        before.town.checks.views:MAX_SHOWN during.crisis.people.views.people:PAGE_SIZE
    """,
    "the next rows appear as these are settled, and zones have their own page": "before.town.review.views:MAX_SHOWN",
    "it takes hundreds of risks, sections, vital sites or quotes, more than a town has": """
        before.dominos.power_cut.forms:MAX_SITES_ASKED before.dominos.sections.views:MAX_SECTIONS
        site.queries:MAX_RISK_ROWS together.consultations.coding.views.synthesis:MAX_CANDIDATES
    """,
}
WORD = re.compile(r"[^\W\d]+|…|\+")
HIDDEN_ON_PAPER = re.compile(r"@media print \{.*?\n  (\.sidebar.*?) \{ display: none", re.DOTALL)
INCOMPLETE = "Cette liste est incomplète"


@dataclass(frozen=True)
class Cut:
    limit: object
    url: str
    fault: str  # empty if the page is honest

    def __str__(self):
        return f"{self.limit}: {self.url} {self.fault}"


class Survey:
    """Notes which pages go through each limit, then tries the longest page of each route."""

    def __init__(self):
        self.pages = defaultdict(dict)
        self.unsaid = routes.list_named(UNSAID)

    def note(self, client, url, size, met):
        kind = routes.find_route(url)[0], "print" in url
        for limit in filter(self._is_tried, met):
            if size > self.pages[limit].get(kind, (0,))[0]:
                self.pages[limit][kind] = size, client, url

    def run(self, undone):
        """`undone` takes back what a client's request did, and empties the caches."""

        def read(client, url):
            with undone(client):
                exchange = Exchange(url, client.get(url))
                if exchange.response.streaming:  # a file is made while it is read
                    exchange.response.streaming_content = list(exchange.response.streaming_content)
                return exchange

        cuts, wholes = [], {}
        for limit, by_kind in self.pages.items():
            pages = [(partial(read, client), url) for _size, client, url in by_kind.values()]
            if isinstance(limit, limits.Pagination):
                cuts += [cut for page in pages for cut in _lengthen(limit, *page)]
            else:
                cuts += [cut for page in pages[:ROUTES_PER_LIMIT] for cut in _lower(limit, *page, wholes)]
        return cuts

    def _is_tried(self, limit):
        is_sampled = IS_EXHAUSTIVE or isinstance(limit, limits.Pagination) or str(limit).startswith(IN_CI)
        return is_sampled and str(limit) not in self.unsaid


@contextmanager
def surveying():
    """Yield a survey of the pages that `exchanges.get` opens meanwhile."""
    survey, get = Survey(), exchanges.get

    def get_noted(client, url):
        met.clear()
        exchange = get(client, url)
        if exchange.status == 200:
            size = 1 if exchange.response.streaming else len(exchange.response.content)
            survey.note(client, url, size, met | limits.list_template_slices(exchange.response))
        return exchange

    with limits.watching() as met, mock.patch.object(exchanges, "get", get_noted):
        yield survey


def _lengthen(limit, read, url):
    with limit.lengthen() as pages:
        exchange = read(url)
        return [Cut(limit, url, _find_paging_fault(exchange, pages, read))] if pages else []


def _find_paging_fault(exchange, pages, read):
    first = pages[0]
    if exchange.status != 200:
        return f"answers {exchange.status}"
    if exchange.page is None:
        return "" if re.search(r"[?&]page=2\b", exchange.response.text) else "has no link to the rest"
    on_paper = _read_on_paper(exchange)
    if not first.has_next():
        return "calls a whole list incomplete" if INCOMPLETE in on_paper else ""
    if exchange.page.xpath("//main//*[@data-print]"):
        return "offers to print one page of its list"
    figures = re.findall(r"\d+", re.sub(r"(?<=\d)[\xa0\u202f](?=\d)", "", on_paper))
    if {first.paginator.count, first.paginator.num_pages}.isdisjoint(map(int, figures)):
        return "does not say how many rows or pages there are"
    if INCOMPLETE not in on_paper:
        return "does not say on paper that its list is incomplete"
    if exchange.page.xpath("//button[@name='page'][@value='2']"):  # a search by name stays out of URLs
        return ""
    for link in exchange.page.xpath("//a[@rel='next']/@href"):
        pages.clear()
        read(urljoin(exchange.url, link))
        if any((each.number, each.paginator.count) == (first.number + 1, first.paginator.count) for each in pages):
            return ""
    return "has no link to the rest of the same list"


def _read_on_paper(exchange):
    page = html.document_fromstring(exchange.response.text)
    stylesheet = (limits.SOURCE / "site/static/site/components.css").read_text()
    hidden = set(re.findall(r"\.([\w-]+)(?:,|$)", HIDDEN_ON_PAPER.search(stylesheet)[1]))
    for node in page.xpath("//*[@class]"):
        if hidden.intersection(node.classes):
            node.drop_tree()
    return " ".join(page.itertext())


def _lower(limit, read, url, wholes):
    """Lower a limit to one row. Return nothing if the page has no more than that."""
    if url not in wholes:
        wholes[url] = _count_words(read(url))
    with limit.set_to(1):
        exchange = read(url)
    if exchange.status >= 500:
        return [Cut(limit, url, f"answers {exchange.status}")]
    words = _count_words(exchange)
    if not wholes[url] - words:
        return []
    fault = _compare(wholes[url], words)
    if fault:  # the scene itself may exceed the limit, so that both pages say so
        with limit.set_to(limits.ADDED_ROWS):
            fault = _compare(_count_words(read(url)), words)
    return [Cut(limit, url, fault)]


def _compare(whole, cut):
    """A page that loses words must gain some, or a link. A word that only goes from plural to singular is no gain."""
    lost = whole - cut
    is_said = any(f"{word}s" not in lost for word in cut - whole)
    return "" if is_said else f"leaves out “{' '.join(list(lost)[:12])}…”, and does not say so"


def _count_words(exchange):
    if exchange.page is None:
        return Counter(WORD.findall(re.sub(r"<[^>]*>", " ", exchanges.read_text(exchange.response))))
    texts = exchange.page.xpath("//body//text()[not(ancestor::script or ancestor::style)]")
    return Counter(WORD.findall(" ".join(texts))) + Counter(exchange.page.xpath("//main//a/@href"))
