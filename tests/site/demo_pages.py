"""Read the demo's pages, PDFs and mailbox with an English browser, as a visitor and as each of its accounts."""

import re
from collections import Counter, defaultdict, deque
from collections.abc import Iterator
from typing import NamedTuple
from urllib.parse import parse_qs, urlsplit

from django.conf import settings
from django.test import Client
from django.urls import reverse
from lxml import html

from boucle.foundation.accounts.models import User
from boucle.foundation.messages.models import MailboxMail
from tests.sweeps import crawl, readings, routes
from tests.sweeps.exchanges import Exchange

type Shape = tuple[str, ...]

PAGES_PER_SHAPE = 3
# Each page of these routes is read, because one shows far more of the data than another page does.
WHOLE_ROUTES = {"site:territory", "plans:plan"}
URL_BREAK = re.compile(r"(?<=[-/])\n")  # where a PDF wraps a URL
SHOWN = (
    "//*[not(self::script or self::style)]/text() | //@aria-label | //@placeholder | //@title | //@alt"
    " | //input[not(@type) or @type='text']/@value"
)


class Text(NamedTuple):
    url: str
    words: str
    language: str = ""  # as the page marks it


def iter_texts() -> Iterator[Text]:
    """Yield each text that the demo shows. Each territory's accounts have their own count of pages."""
    opened: defaultdict[object, Counter[Shape]] = defaultdict(Counter)
    for exchange in _walk(None, Counter()):
        yield from _list_shown(exchange)
    for user in User.objects.order_by("pk"):
        territory = user.scopes.values_list("territory").first()
        for exchange in _walk(user, opened[territory]):
            yield from _list_shown(exchange)
    for mail in MailboxMail.objects.all():
        yield Text(reverse("messages:mailbox_mail", args=[mail.pk]), f"{mail.subject} {mail.text}")


def list_page_texts(url: str, page: html.HtmlElement) -> list[Text]:
    texts = []
    for text in filter(str.strip, page.xpath(SHOWN)):
        holder = text.getparent().getparent() if text.is_tail else text.getparent()
        texts.append(Text(url, str(text), holder.xpath("string(ancestor-or-self::*[@lang][1]/@lang)")))
    return texts


def _walk(user: User | None, opened: Counter[Shape]) -> Iterator[Exchange]:
    """Open the first page and the staff home, then each link whose shape has not been opened enough."""
    client = Client(headers={"accept-language": "en"})
    waiting = deque([reverse("site:home"), reverse("messages:mailbox")])
    if user is not None:
        client.force_login(user)
        waiting.append(reverse("accounts:account"))
    seen = set(waiting)
    while waiting:
        url = waiting.popleft()
        exchange = Exchange(url, client.get(url))
        client.cookies.pop(settings.LANGUAGE_COOKIE_NAME, None)
        yield exchange
        for link in filter(_is_readable, crawl.list_links(exchange)):
            shape = _get_shape(link)
            if link not in seen and (exchange.location or opened[shape] < PAGES_PER_SHAPE):
                seen.add(link)
                opened[shape] += 1
                waiting.append(link)


def _is_readable(url: str) -> bool:
    """Other downloads, such as spreadsheets, take time to make and are not read."""
    path = urlsplit(url).path
    return path.endswith(("/", ".pdf", ".html")) or "." not in path


def _get_shape(url: str) -> Shape:
    """Return a URL's route and the names of its query's parameters."""
    route = routes.find_route(url)[0]
    parts = urlsplit(url)
    if route in WHOLE_ROUTES and not parts.query:
        return (parts.path,)
    return route, *sorted(parse_qs(parts.query))


def _list_shown(exchange: Exchange) -> list[Text]:
    if exchange.page is not None:
        return list_page_texts(exchange.url, exchange.page)
    if exchange.response.get("Content-Type") == "application/pdf":
        return [Text(exchange.url, URL_BREAK.sub("", readings.read_text(exchange.response)))]
    return []
