"""Map URLs to file names, and rewrite HTML pages so that they work without a server."""

import hashlib
import posixpath
from collections.abc import Callable
from typing import Any
from urllib.parse import parse_qsl, unquote, urlencode, urljoin, urlsplit

from lxml import html

SEARCH_PAGE, CALL_PAGE = "/saved-search/", "/saved-call/"
# Keeping the other filters would give an endless number of pages.
KEPT_PARAMETERS = ("apres", "page", "situation", "theme")
LEGAL_PAGES = ("/about/", "/rights/")  # each commune has its own, named by a parameter
PADDED_CLASSES = {"composer", "card__body"}  # a form that has one is in a card without padding
URL_ATTRIBUTES = ("href", "src", "data-script", "data-styles", "data-tiles")
# Controls and links that need a script or a server.
DEAD_ELEMENTS = (
    "//script | //link[not(@rel='stylesheet' or @rel='icon')] | //*[@id='carte'][@hidden] | //p[@data-script]"
    " | //button[not(ancestor::form)] | //label[contains(@class, 'unfold')]"
    " | //a[@class='mine'] | //li[a[starts-with(@href, '/language/')]]"
)


def normalize_url(link: str, base: str, origin: str) -> str:
    """Return a link as a path on this site, keeping only the query parameters in KEPT_PARAMETERS.

    `base` is the URL of the page that has the link. Return "" for an external or fragment-only link, and SEARCH_PAGE
    for a link to a search or a map.
    """
    try:
        parts = urlsplit(urljoin(base, link.removeprefix(origin) if link.startswith(f"{origin}/") else link))
    except ValueError:
        return ""
    if parts.scheme or parts.netloc or link.startswith("#") or ".." in unquote(parts.path).split("/"):
        return ""
    query = dict(parse_qsl(parts.query))
    if query.keys() & {"q", "zone"} or query.get("vue") == "carte" or parts.path.endswith("/search/"):
        return SEARCH_PAGE
    names = ("commune",) if parts.path in LEGAL_PAGES else KEPT_PARAMETERS
    kept = urlencode([(name, query[name]) for name in names if name in query])
    return f"{parts.path}?{kept}" if kept else parts.path


def split_url(url: str) -> tuple[str, str]:
    """Return the slug of a territory's URL, and what follows it. Both are empty for any other URL."""
    if not url.startswith("/t/"):
        return "", ""
    slug, _, page = url.removeprefix("/t/").partition("/")
    return slug, page


def get_file_name(url: str) -> str:
    path, _, query = url.partition("?")
    suffix = f"-{hashlib.sha256(query.encode()).hexdigest()[:12]}" if query else ""
    return (f"{path}index{suffix}.html" if path.endswith("/") else path).lstrip("/")


def get_relative_link(url: str, page_url: str) -> str:
    return posixpath.relpath(f"/{get_file_name(url)}", posixpath.dirname(f"/{get_file_name(page_url)}"))


def parse_page(content: bytes) -> Any:
    return html.document_fromstring(content.decode())


def strip_page(page: Any, *, is_archive: bool) -> None:
    """Remove the elements that need a server or a script. For an archive, also remove today's alert banners."""
    banners = " | //body/header/following-sibling::*[following-sibling::main]" if is_archive else ""
    for element in page.xpath(DEAD_ELEMENTS + banners):
        element.drop_tree()


def replace_forms(page: Any, search_form: str, whom_to_call: str) -> None:
    """Remove every form from the page, because a static copy has no server to receive them.

    The HTML in `search_form` takes the place of the first search form. The HTML in `whom_to_call` (phone numbers) takes
    the place of the first POST form.
    """
    replacements = {"search": search_form, "post": whom_to_call}
    for form in page.xpath("//form"):
        if markup := replacements.pop(form.get("role") or form.get("method", "").lower(), ""):
            is_padded = not PADDED_CLASSES.isdisjoint(form.classes)
            form.addprevious(
                html.fragment_fromstring(f'<div class="card__body">{markup}</div>' if is_padded else markup)
            )
        form.drop_tree()


def list_links(element: Any) -> list[str]:
    return [str(link) for link in element.xpath(".//@href | .//@src")]


def rewrite_links(page: Any, convert: Callable[[str], str]) -> None:
    for name in (*URL_ATTRIBUTES, "action"):
        for element in page.xpath(f"//*[@{name}]"):
            links = element.get(name).split() if name in ("data-script", "data-styles") else [element.get(name)]
            element.set(name, " ".join(convert(link) if link else "" for link in links))


def add_banner_and_noindex(page: Any, markup: str) -> None:
    """Insert `markup` at the top of the page, and tell search engines not to index the page."""
    page.body.insert(0, html.fragment_fromstring(markup))
    page.head.append(html.Element("meta", name="robots", content="noindex"))


def get_text(element: Any) -> str:
    return " ".join(" ".join(element.itertext()).split())


def serialize_page(page: Any) -> bytes:
    return bytes(html.tostring(page, doctype="<!doctype html>", encoding="utf-8"))
