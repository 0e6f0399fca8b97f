"""Request territories' pages as an anonymous visitor, without cookies, and keep the public ones."""

import re
import zlib
from collections import deque
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from django.conf import settings
from django.contrib.staticfiles import finders
from django.db.models import Q
from django.test import Client
from django.utils.translation import gettext as _

from boucle.foundation.core.languages import site_language
from boucle.foundation.core.page_cache.cache_control import CACHE_HEADER
from boucle.foundation.territories.models import Territory
from boucle.site.static_copy import engine, sharing

DOWNLOAD = re.compile(r"/t/[^/]+/(s/[^/]+/archive\.\w+|data/\w+\.(csv|geojson))$")
IMAGE_OR_CAP = re.compile(r".*\.(svg|webp)$|/alerts/[^/]+\.xml$")
# Form pages of fiches and plan sections. They are skipped without a request, which halves the crawl time.
FORM = re.compile(r"/[fs]/[^/]+/(report|message|claim|propose|annotate)/$")
# These public pages lack `Cache-Control: public`, because participants with a cookie see different content.
# So does the choice of a territory, at the root.
UNCACHED = re.compile(r"/(c/[^/]+/(projects/|results/(\d+/|report/)?)?|workshops/[^/]+/)?$")
CSS_URL = re.compile(r"""url\(["']?([^"')]+)""")


class ExportError(Exception):
    """The copy cannot be made. The message is for the operator."""


@dataclass
class Crawler:
    territories: Sequence[Territory]
    is_archive: bool
    follows_pages: bool  # otherwise only links to files, such as images, are followed
    pages: dict[str, bytes] = field(default_factory=dict)  # by URL, compressed
    files: dict[str, bytes] = field(default_factory=dict)
    refused: set[str] = field(default_factory=set)  # forms and private pages

    def __post_init__(self) -> None:
        self.origin = str(settings.ORIGIN).rstrip("/")
        self._client = Client(raise_request_exception=False)
        self._seen = {"", "/", engine.SEARCH_PAGE, engine.CALL_PAGE}
        ids = [each.pk for each in self.territories]
        inside = Q(outward__outside__in=ids) | Q(pk__in=ids)
        self._slugs = set(Territory.objects.filter(inside).values_list("slug", flat=True))
        self.sharing = sharing.Sharing(self.territories)
        related = Territory.objects.filter(inside | Q(inward__inside__in=ids))
        self._territory_ids = {0, *related.values_list("pk", flat=True)}

    def crawl(self, urls: Iterable[str]) -> None:
        """Fetch those of these URLs that are new, and follow their links."""
        queue = deque(urls)
        while queue:
            url = self.sharing.get_canonical_url(queue.popleft())
            if url not in self._seen:
                self._seen.add(url)
                found = (engine.normalize_url(link, url, self.origin) for link in self._save(url))
                queue.extend(each for each in found if self.follows_pages or not urlsplit(each).path.endswith("/"))

    def reload(self, urls: Sequence[str]) -> None:
        """Like `crawl`, even for the URLs that were already seen."""
        self._seen.difference_update(urls)
        for url in urls:
            self.pages.pop(url, None)
        self.crawl(urls)

    def _save(self, url: str) -> list[str]:
        """Save a URL if it belongs in the copy, and return its links."""
        path = urlsplit(url).path
        if path.startswith(settings.STATIC_URL):
            return self._save_static(path)
        if FORM.match(path):
            self.refused.add(url)
            return []
        is_elsewhere = path.startswith("/t/") and path.split("/")[2] not in self._slugs
        if is_elsewhere or not (path.endswith("/") or IMAGE_OR_CAP.match(path) or DOWNLOAD.match(path)):
            return []
        response = self._request(url)
        is_public = "public" in response.get("Cache-Control", "") or DOWNLOAD.match(path) or UNCACHED.match(path)
        territory_id = int(response.get(CACHE_HEADER, "0").split(".")[0])
        if response.status_code != HTTPStatus.OK or not is_public:
            self.refused.add(url)
        elif not path.endswith("/"):
            self.files[url] = response.getvalue()
        elif territory_id in self._territory_ids and b"<main" in (content := response.getvalue()):
            self.pages[url] = zlib.compress(content)
            page = engine.parse_page(content)
            engine.strip_page(page, is_archive=self.is_archive)
            return engine.list_links(page)
        return []

    def _request(self, url: str) -> Any:
        self._client.cookies.clear()
        origin = urlsplit(self.origin)
        headers = {"Host": origin.netloc, "Accept": "text/html,*/*"}
        with site_language():  # a request leaves its page's language active
            response = self._client.get(url, secure=origin.scheme == "https", headers=headers)
        # Abort on a server error. Otherwise the failing pages would be deleted from the existing copy.
        if response.status_code >= HTTPStatus.TOO_MANY_REQUESTS:
            message = _("%(url)s answered with error %(code)s. The copy has not been changed.")
            raise ExportError(message % {"url": url, "code": response.status_code})
        return response

    def _save_static(self, url: str) -> list[str]:
        name = unquote(url.removeprefix(settings.STATIC_URL))
        collected = Path(settings.STATIC_ROOT, name)
        file = collected if collected.is_file() else finders.find(name)
        if not file or not Path(file).is_file():
            return []
        self.files[url] = content = Path(file).read_bytes()
        return CSS_URL.findall(content.decode()) if url.endswith(".css") else []
