"""Read every page and document that somebody can reach, as text."""

from collections import Counter, defaultdict, deque
from urllib.parse import urlsplit

from django.conf import settings

from tests.sweeps import routes
from tests.sweeps.crawl import list_links
from tests.sweeps.exchanges import Exchange, read_text
from tests.tiers import IS_EXHAUSTIVE

PAGES_PER_ROUTE = 30  # a plan has fewer sections
TEXTS_PER_ROUTE = PAGES_PER_ROUTE if IS_EXHAUSTIVE else 6
FILES_PER_ROUTE = PAGES_PER_ROUTE if IS_EXHAUSTIVE else 2  # a document takes as long as ten pages


def read_site(client, urls, namespaces=None):
    """Return the text of each route. Without `namespaces`, follow every link."""
    texts = defaultdict(str)
    for route, response in walk_site(client, urls, namespaces, TEXTS_PER_ROUTE):
        texts[route] += squeeze(read_text(response))
    return texts


def walk_site(client, urls, namespaces=None, pages_per_route=PAGES_PER_ROUTE):
    """Yield the route and the response of each page that links lead to."""
    waiting, seen, opened = deque(urls), set(urls), Counter()
    while waiting:
        url = waiting.popleft()
        exchange = Exchange(url, client.get(url))
        client.cookies.pop(settings.LANGUAGE_COOKIE_NAME, None)
        yield routes.find_route(url)[0], exchange.response
        for link in (each for each in list_links(exchange) if each not in seen):
            route = routes.find_route(link)[0]
            is_wanted = namespaces is None or route.partition(":")[0] in namespaces or route in namespaces
            is_page = urlsplit(link).path.endswith("/")
            most = pages_per_route if is_page else min(pages_per_route, FILES_PER_ROUTE)
            if is_wanted and opened[route] < most:
                opened[route] += 1
                seen.add(link)
                waiting.append(link)


def squeeze(text):
    """Remove spaces and capitals, which differ between a page and its print."""
    return "".join(text.split()).lower()


def list_showing(texts, words):
    return {route for route, text in texts.items() if squeeze(words) in text}
