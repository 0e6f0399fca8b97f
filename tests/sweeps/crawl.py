"""The crawl that the sweeps share: open the pages, press each kind of button, and go on to where it leads.

What follows a button is explored before it is undone, so a form that exists only after another one is reached too.
"""

import os
import re
import socket
from collections import Counter, deque
from contextlib import contextmanager
from dataclasses import dataclass, field
from itertools import chain, islice
from unittest import mock
from urllib.parse import parse_qs, urldefrag, urlencode, urljoin, urlsplit

from django.conf import settings
from django.core.cache import cache
from django.db import transaction
from django.db.models import Max
from django.test import Client

from boucle.during.crisis.models import LogEntry
from boucle.foundation.core import clock
from boucle.foundation.live import fragments
from boucle.foundation.live import queries as live_queries
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.territories.queries import revision_cache
from tests import html_forms
from tests.sweeps import cuts, exchanges, exposure, filling, inboxes, prose, routes

PAGES_PER_ROUTE = 5 if os.environ.get("ALL") else 1  # in each walk
VARIANTS_PER_PAGE = 5  # links to one route with other parameters, such as a list's filters
PAGES_PER_UNSEEN_FORM = 10  # a route's page may show its form for some rows only
PRESSES_PER_BUTTON = 4  # a button that one row refuses may suit the next
BUTTONS_PER_ROUTE = 40
GUESSES_PER_ROUTE = 8
MAX_DEPTH = 7  # buttons in a row
EVERYWHERE = "*"
LINKS = "//@href | //@src | //@*[starts-with(name(), 'hx-') or starts-with(name(), 'data-')][starts-with(., '/')]"
WORD = re.compile(r"[a-z_-]{1,24}")  # a command, as opposed to a row's number or a secret
ROW_PARAMETERS = {"slug", "name", "reference", "secret", "code", "schedule"}


@dataclass(frozen=True)
class Walk:
    """Where a user starts, and the namespaces whose pages they go through. Elsewhere they open only new routes."""

    user: object
    urls: list[str]
    namespaces: str = ""
    cookies: dict = field(default_factory=dict)
    tries_buttons: bool = False  # even those that work for another user, whose rights may be wider


@dataclass(frozen=True)
class Request:
    """What the sweeps read of an exchange."""

    route: str
    url: str
    status: int
    tables: frozenset[str]
    page: str = ""  # where its link or its button was
    button: str = ""  # its words
    kind: tuple = ()
    refusal: str = ""
    lacking: tuple[str, ...] = ()  # the fields that an error names, and that the page does not show

    def __str__(self):
        return f"{self.route}: {self.page} “{self.button}” → {self.url} {self.refusal or self.status}"


@dataclass(frozen=True)
class Offer:
    """A button that a page offered to a user."""

    client: Client
    form: html_forms.Form
    button: object
    kind: tuple


@dataclass
class Crawl:
    gets: list[Request] = field(default_factory=list)
    posts: list[Request] = field(default_factory=list)
    opened: Counter = field(default_factory=Counter)  # by route
    offered: Counter = field(default_factory=Counter)  # by kind of button; and kinds, by route
    done: set = field(default_factory=set)  # the kinds of button that had an effect
    endings: list[tuple] = field(default_factory=list)  # a press, what it took back, and what a restore gives again
    false_alarms: list[str] = field(default_factory=list)  # the log entries that calm words made look urgent
    long_lists: list[cuts.Cut] = field(default_factory=list)
    long_pages: dict = field(default_factory=dict)  # by route: its most words, and where
    to_try: dict = field(default_factory=dict)  # by client: a button of each route

    def run(self, walks):
        """Read first: what follows a button is then explored only as far as it is new."""
        with _offline():
            readers = {}  # who first opened each page
            offers = []
            with cuts.surveying() as survey:
                for walk in walks:
                    client, first = exchanges.open_client(walk.user, walk.cookies), len(self.gets)
                    if walk.tries_buttons:
                        self.to_try[client] = {}
                    offers += self._walk(client, walk)
                    readers = {each.url: client for each in self.gets[first:] if each.status == 200} | readers
            _forget()
            with clock.freeze(clock.now()):
                self.long_lists = survey.run(_undone)
            self._press_all(offers, depth=0)
            self._try_own_buttons()
            self._open_unlinked(readers)
        return self

    def _walk(self, client, walk):
        kinds, opened = set(), Counter()

        def is_worth_opening(url):
            route, kind = routes.find_route(url)[0], _get_link_kind(url)
            is_inside = route.partition(":")[0] in walk.namespaces.split() or walk.namespaces == EVERYWHERE
            is_sampled = opened[route] < PAGES_PER_ROUTE * (1 if kind in kinds else VARIANTS_PER_PAGE)
            may_show_form = self._hides_form(route) and not opened[route]
            if not ((is_inside and is_sampled) or may_show_form or self._is_unexplored(url)):
                return False
            kinds.add(kind)
            opened[route] += 1
            return True

        return self._read(client, [("", url) for url in walk.urls], is_worth_opening)

    def _try_own_buttons(self):
        for offer in [offer for offers in self.to_try.values() for offer in offers.values()]:
            with _undone(offer.client):
                form, exchange = next(filling.submit(offer.client, offer.form, offer.button, offer.kind[0]))
                self.posts.append(_summarize(offer, form, exchange))
        self.to_try.clear()

    def _open_unlinked(self, readers):
        """Open what no page links to, such as the API, with the parameters of the pages that are nearest to it."""
        answered = {request.route for request in self.gets if request.status < 400}
        for route in sorted(routes.list_routes("GET").keys() - answered):
            for url, near in islice(routes.guess_urls(route, readers), GUESSES_PER_ROUTE):
                with _undone(readers[near]):
                    [exchange] = self._open_each(readers[near], deque([("", url)]))
                if exchange.status < 400:
                    break

    def _is_unexplored(self, url):
        route = routes.find_route(url)[0]
        return self.opened[route] < (PAGES_PER_UNSEEN_FORM if self._hides_form(route) else 1)

    def _hides_form(self, route):
        return route in routes.list_routes("POST") and not self.offered[route]

    def _read(self, client, links, is_worth_opening, answer=None):
        """Open the links, then those of their pages and of `answer` that are worth it. Return their buttons."""
        waiting, seen, offers = deque(links), {url for _page, url in links}, []
        self.opened.update(routes.find_route(url)[0] for url in seen)
        for exchange in chain([answer] if answer else [], self._open_each(client, waiting)):
            offers += self._list_offers(client, exchange)
            for url in list_links(exchange):
                if url not in seen and (exchange.location or is_worth_opening(url)):
                    seen.add(url)
                    self.opened[routes.find_route(url)[0]] += 1
                    waiting.append((exchange.url, url))
        return offers

    def _open_each(self, client, waiting):
        while waiting:
            page, url = waiting.popleft()
            exchange = exchanges.get(client, url)
            client.cookies.pop(settings.LANGUAGE_COOKIE_NAME, None)
            self.gets.append(Request(routes.find_route(url)[0], url, exchange.status, exchange.tables, page))
            self._measure(self.gets[-1].route, exchange)
            yield exchange

    def _measure(self, route, exchange):
        is_unfolded = urlsplit(exchange.url).query == "all"  # by its link "See all"
        if exchange.page is None or exchange.status != 200 or is_unfolded:
            return
        if count := prose.count_excess_words(exchange):
            self.long_pages[route] = max(self.long_pages.get(route, ()), (count, exchange.url))

    def _list_offers(self, client, exchange):
        """Return one button of each kind that still has to be tried."""
        offers = {}
        for form in exchange.forms:
            for button in form.buttons:
                if form.get_method(button) == "POST" and _is_ours(form.get_action(button)):
                    kind = _get_button_kind(form, button)
                    offers.setdefault(kind, Offer(client, form, button, kind))
        if client in self.to_try:
            self.to_try[client] |= {kind[0]: offer for kind, offer in offers.items()}
        return [offer for kind, offer in offers.items() if self._take_offer(kind)]

    def _take_offer(self, kind):
        is_new = not self.offered[kind]
        is_enough = self.offered[kind[0]] >= BUTTONS_PER_ROUTE if is_new else self.offered[kind] >= PRESSES_PER_BUTTON
        if is_enough or kind in self.done:
            return False
        self.offered[kind] += 1
        self.offered[kind[0]] += is_new
        return True

    def _press_all(self, offers, depth):
        for offer in offers:
            if offer.kind not in self.done:
                with _undone(offer.client):
                    pressed = self._press(offer, depth)
                if pressed:
                    self._restore(offer, *pressed)

    def _restore(self, offer, request, after):
        """The press has been undone, as by a backup from just before it."""
        with _undone(offer.client):
            taken, back = exposure.compare(after)
        if taken:
            self.endings.append((request, taken, back))

    def _press(self, offer, depth):
        inbox = inboxes.Inbox()
        last_entry = LogEntry.objects.aggregate(last=Max("pk", default=0))["last"]
        for form, exchange in filling.submit(offer.client, offer.form, offer.button, offer.kind[0]):
            self.posts.append(_summarize(offer, form, exchange))
        if exchange.is_refused:
            return None
        if LogEntry._meta.db_table in exchange.tables:
            older = LogEntry.objects.filter(pk__lte=last_entry).values("text")  # a correction may repeat one
            asked = LogEntry.objects.filter(is_danger_asked=True, pk__gt=last_entry).exclude(text__in=older)
            self.false_alarms += [f"{self.posts[-1]}: {each.text}" for each in asked]
        pressed = self.posts[-1], exposure.read_after(exchange.tables)
        if exchange.tables or not exchange.location:
            self.done.add(offer.kind)
        if depth < MAX_DEPTH:
            mailed = [("", url) for url in inbox.list_links() if self._is_unexplored(url)]
            self._press_all(self._read(offer.client, mailed, self._is_unexplored, exchange), depth + 1)
        return pressed


def _summarize(offer, form, exchange):
    refusal = exchange.explain() if exchange.is_refused else ""
    return Request(
        route=offer.kind[0],
        url=exchange.url,
        status=exchange.status,
        tables=exchange.tables,
        page=offer.form.page_url,
        button=html_forms.get_text(offer.button),
        kind=offer.kind,
        refusal=refusal,
        lacking=_list_lacking(form, exchange) if refusal else (),
    )


def _offline():
    """Some buttons download data or test a mail server: here they find no network."""
    unplugged = mock.Mock(side_effect=OSError("the sweeps have no network"))
    return mock.patch.multiple(socket, getaddrinfo=unplugged, create_connection=unplugged)


@contextmanager
def _undone(client):
    """Let the time to read a form pass. Afterwards, take back all that happened."""
    cookies = {name: cookie.copy() for name, cookie in client.cookies.items()}
    with transaction.atomic(), clock.freeze(clock.now() + html_forms.READING_TIME):
        yield
        transaction.set_rollback(True)
    client.cookies.clear()
    client.cookies.update(cookies)
    _forget()


def _forget():
    cache.clear()
    revision_cache.entries.clear()
    fragments.get_slot.cache_clear()
    live_queries.buffers.clear()
    stored_settings.apply(stored_settings.load())


def list_links(exchange):
    if exchange.location:
        found = [exchange.location]
    elif exchange.page is None or exchange.status >= 400:
        found = []
    else:
        searches = [form for form in exchange.forms if form.get_method() == "GET"]
        found = [urljoin(exchange.url, link) for link in dict.fromkeys(exchange.page.xpath(LINKS))]
        found += inboxes.SHOWN_LINK.findall(exchange.response.text)  # to be copied
        found += [f"{form.get_action().partition('?')[0]}?{urlencode(form.read(), doseq=True)}" for form in searches]
    ours = [urldefrag(url.removeprefix(settings.ORIGIN)).url for url in dict.fromkeys(found) if _is_ours(url)]
    return [
        url for url in ours if routes.find_route(url)[0] in routes.list_routes("GET")
    ]  # a script may post to others


def _is_ours(url):
    path = url.removeprefix(settings.ORIGIN)
    return path.startswith("/") and not path.startswith(("//", settings.STATIC_URL))


def _get_link_kind(url):
    route, parameters = routes.find_route(url)
    return route, *_list_commands(parameters.items()), *sorted(parse_qs(urlsplit(url).query))


def _get_button_kind(form, button):
    """Two buttons are of one kind if they send the same fields and the same command to the same route."""
    route, parameters = routes.find_route(form.get_action(button))
    hidden = [(each.get("name"), each.get("value")) for each in form.fields if each.get("type") == "hidden"]
    commands = _list_commands([*parameters.items(), *hidden, (button.get("name"), button.get("value"))])
    names = {re.sub(r"\d+", "", each.get("name") or "") for each in [*form.fields, button]}
    return route, *commands, " ".join(sorted(names))


def _list_commands(pairs):
    return sorted({f"{name}={value}" for name, value in pairs if name not in ROW_PARAMETERS and _is_word(value)})


def _is_word(value):
    return isinstance(value, str) and bool(WORD.fullmatch(value))


def _list_lacking(form, exchange):
    shown = {name for each in (form, *exchange.forms) for name in filling.list_shown_names(each)}
    return tuple(
        wrong for wrong in exchange.errors if wrong and not any(filling.is_part_of(name, wrong) for name in shown)
    )
