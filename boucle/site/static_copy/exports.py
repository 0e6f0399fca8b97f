"""Build a static copy: the crawled pages, a search page with a map, and a page of numbers to call."""

import json
import re
import zlib
from collections.abc import Callable, Iterable, Sequence
from contextlib import AbstractContextManager
from functools import cache, partial
from itertools import chain
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote, urlsplit

from django.template.loader import render_to_string
from django.templatetags.static import static
from django.urls import reverse
from django.utils import formats, timezone
from django.utils.html import escape
from django.utils.translation import gettext as _

from boucle.commons.maps.queries import background
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.core import clock, text
from boucle.foundation.core.languages import get_language_code, use_resident_language
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.site.static_copy import engine, folder, queries
from boucle.site.static_copy.crawler import Crawler, ExportError

DATE_SCRIPT, UNAVAILABLE_PAGE = "/saved-date.js", "/unavailable.html"
DATE_PLACEHOLDER = '<time id="saved-at"></time>'
ANY_COMMUNE = "/t/~/"  # stands for each commune in a shared page
SCRIPTS = ("territories/map.js", "site/saved_search.js")
MAP_FILES = ("leaflet/leaflet.js", "leaflet/leaflet.css", "territories/leaflet_map.js", "territories/map.css")
MAX_WORDS = 400  # distinct words indexed per page


def export_site(territory: Territory, root: Path, situation: Situation | None = None) -> folder.Changes:
    """Write the territory's public pages to a folder. With `situation`, write only that closed situation's pages."""
    if situation is None:
        return export_territories([territory], root)
    copy = _SiteCopy([territory], situation)
    copy.crawl_archive(situation)
    with folder.lock(root):
        return copy.write(root)


def export_territories(territories: Sequence[Territory], root: Path) -> folder.Changes:
    """Write the public pages of these territories, and of their communes, as one copy."""
    fingerprint = queries.compute_alerts_fingerprint()
    copy = _SiteCopy(territories)
    copy.crawl_site()
    with folder.lock(root):
        # `export_alerts` may have written a newer alert during the crawl.
        if queries.compute_alerts_fingerprint() != fingerprint:
            copy.crawl_alerts()
        return copy.write(root)


def export_alerts(territories: Sequence[Territory], root: Path) -> folder.Changes:
    """Rewrite only the home pages and those to which an alert leads."""
    with folder.lock(root):
        copy = _SiteCopy(territories, is_partial=True)
        copy.earlier_files = folder.list_files(root)
        copy.crawl_alerts()
        return copy.write(root)


def export_emergency_page(territories: Sequence[Territory], root: Path) -> folder.Changes:
    """Write only the page of numbers to call, which says nothing about orders."""
    name = UNAVAILABLE_PAGE.lstrip("/")
    page = _SiteCopy(territories, is_partial=True).render_unavailable()
    with folder.lock(root):
        return folder.update(root, [name], [(name, page)], bytes, is_partial=True)


class _SiteCopy:
    def __init__(
        self, territories: Sequence[Territory], situation: Situation | None = None, *, is_partial: bool = False
    ) -> None:
        self.territories = territories
        self.territory = territories[0]
        self.situation = situation
        self.is_partial = is_partial
        with self._use_own_language():
            self.saved_at = formats.date_format(timezone.localtime(clock.now()), "DATETIME_FORMAT")
        is_archive = situation is not None
        self.crawler = Crawler(territories, is_archive=is_archive, follows_pages=not (is_archive or is_partial))
        self.places = {each.slug: each for each in queries.list_places(territories)}
        self.rows: list[dict[str, Any]] = []
        self.earlier_files: set[str] = set()  # those that a partial copy leaves in place, and may link to
        self.aliases: set[str] = set()  # the URLs of communes that hold a page of their group
        is_alone = len(territories) == 1
        self.phone = find_help_phone(self.territory) if is_alone else ""
        home = reverse("site:territory", args=[self.territory.slug]) if is_alone else "/"
        self.home = f"{home}s/{situation.slug}/" if situation else home
        self.calls: dict[tuple[str, str], str] = {}  # by a commune's slug and a language

    def crawl_alerts(self) -> None:
        self.crawler.sharing.refresh()
        self.crawler.reload([self.home, *queries.list_alert_urls(self.territories)])
        self._require_home()

    def crawl_site(self) -> None:
        self.crawl_alerts()
        self._crawl_rows(row for each in self.territories for row in queries.list_rows(each))
        self.crawler.crawl(queries.list_contribution_urls(self.territories))
        for territory in self.territories:
            self.crawler.crawl(queries.list_tile_urls(territory))

    def crawl_archive(self, situation: Situation) -> None:
        self.crawler.crawl([self.home])
        self._require_home()
        self._crawl_rows(queries.list_archive_rows(situation))
        # Also copy the pages that the situation links to, such as its debrief and lessons.
        links = engine.list_links(self._load_page(self.home).find(".//main"))
        self.crawler.crawl(engine.normalize_url(link, self.home, self.crawler.origin) for link in links)

    def write(self, root: Path) -> folder.Changes:
        self.crawler.files[UNAVAILABLE_PAGE] = self.render_unavailable()
        if not self.is_partial:
            # A script supplies the export date, so that unchanged pages need not be rewritten.
            script = f"document.getElementById('saved-at').textContent = {json.dumps(self.saved_at)};\n"
            self.crawler.files[DATE_SCRIPT] = script.encode()
        builders = self._list_page_builders()
        names = [unquote(engine.get_file_name(url)) for url in (*self.crawler.files, *builders)]
        contents = chain(self.crawler.files.values(), (build() for build in builders.values()))
        return folder.update(root, names, zip(names, contents, strict=True), self._add_date, is_partial=self.is_partial)

    def render(self, template: str, **context: Any) -> str:
        shared = {"territory": self.territory, "archived": self.situation, "phone": self.phone}
        emergency = self.territory.national.emergency
        return render_to_string(f"site/saved/{template}.html", {**shared, "emergency": emergency, **context}).strip()

    def render_unavailable(self) -> bytes:
        with self._use_own_language():
            return self.render("unavailable").encode()

    def _use_own_language(self) -> AbstractContextManager[None]:
        return use_resident_language(self.territory.own_language, self.territory.national)

    def _require_home(self) -> None:
        if self.home not in self.crawler.pages:
            raise ExportError(_("%(url)s is not a public page.") % {"url": self.home})

    def _crawl_rows(self, rows: Iterable[dict[str, Any]]) -> None:
        distinct = {repr(row): row for row in rows}  # an open commune's rows are also its group's
        for row in distinct.values():
            self.rows.append({**row, "url": engine.normalize_url(row.get("url") or "#", "/", self.crawler.origin)})
        self.crawler.crawl([*(row["url"] for row in self.rows), *map(static, SCRIPTS + MAP_FILES)])

    def _add_date(self, page: bytes) -> bytes:
        dated = DATE_PLACEHOLDER.replace("><", f">{escape(self.saved_at)}<")
        return page.replace(DATE_PLACEHOLDER.encode(), dated.encode(), 1)

    def _list_page_builders(self) -> dict[str, Callable[[], bytes]]:
        """Pages are built one at a time, as they are written, to save memory."""
        builders: dict[str, Callable[[], bytes]] = {
            url: partial(self._copy_page, url, url) for url in self.crawler.pages
        }
        for url in self.crawler.pages:
            build = cache(partial(self._copy_shared_page, url))
            for alias in self.crawler.sharing.list_aliases(url):
                self.aliases.add(alias)
                builders[alias] = partial(_fill_commune, build, alias)
        builders["/"] = partial(self._copy_page, "/", self.home)
        builders[engine.CALL_PAGE] = partial(self._build_page, engine.CALL_PAGE, "call_page")
        if not self.is_partial:
            builders[engine.SEARCH_PAGE] = self._build_search_page
        return builders

    def _copy_shared_page(self, live_url: str) -> bytes:
        slug, page = engine.split_url(live_url)
        return self._copy_page(ANY_COMMUNE + page, live_url, group=self.places[slug])

    def _copy_page(self, url: str, live_url: str, group: Territory | None = None) -> bytes:
        page = self._load_page(live_url)
        with self._use_language_of(page):
            engine.replace_forms(page, self.render("search_form"), self._render_whom_to_call(live_url))
            return self._convert_to_static(page, url, live_url, group)

    def _use_language_of(self, page: Any) -> AbstractContextManager[None]:
        """Residents' pages are copied in their commune's language, and the others in the site's."""
        return use_resident_language(page.get("lang", ""), self.territory.national)

    def _render_whom_to_call(self, url: str) -> str:
        """A commune's page gives its own town hall's number."""
        slug = engine.split_url(url)[0]
        key = (slug, get_language_code())
        if key not in self.calls:
            place = self.places[slug] if slug else self.territory
            self.calls[key] = self.render("call", phone=find_help_phone(place), emergency=place.national.emergency)
        return self.calls[key]

    def _build_search_page(self) -> bytes:
        # Browsers do not let a file:// page fetch other files, so the outline is embedded as a data: URL.
        outline = f"data:application/json,{quote(json.dumps(background.serialize_background(self.territory)))}#"
        return self._build_page(engine.SEARCH_PAGE, "search", entries=self._list_entries(), outline=outline)

    def _load_page(self, url: str) -> Any:
        page = engine.parse_page(zlib.decompress(self.crawler.pages[url]))
        engine.strip_page(page, is_archive=self.situation is not None)
        # Remove the date from the footer, or every page would change at each export. The banner shows the date.
        with self._use_language_of(page):
            page_date = re.escape(_("Page of %(moment)s.") % {"moment": "MOMENT"}).replace("MOMENT", ".*")
        for paragraph in page.xpath("//footer[not(ancestor::main)]/div/p[last()]"):
            words = re.sub(page_date, "", paragraph.text_content(), flags=re.DOTALL)
            paragraph.clear()
            paragraph.text = words
        return page

    def _build_page(self, url: str, template: str, **context: Any) -> bytes:
        page = self._load_page(self.home)
        with self._use_language_of(page):
            main = engine.parse_page(self.render(template, **context).encode()).find(".//main")
            engine.replace_forms(page, "", "")
            home_main = page.find(".//main")
            home_main.getparent().replace(home_main, main)
            page.find(".//title").text = f"{engine.get_text(main.find('.//h1'))} · {self.territory.name}"
            return self._convert_to_static(page, url, self.home)

    def _convert_to_static(self, page: Any, url: str, live_url: str, group: Territory | None = None) -> bytes:
        engine.add_banner_and_noindex(page, self.render("banner", has_own_date=self.is_partial, group=group))
        engine.rewrite_links(page, partial(self._convert_link, live_url, url))
        page.get_element_by_id("saved-live").set("href", self.crawler.origin + (url if group else live_url))
        return engine.serialize_page(page)

    def _convert_link(self, base: str, page_url: str, link: str) -> str:
        crawler = self.crawler
        url = engine.normalize_url(link, base, crawler.origin)
        if not url:
            return link
        if url not in self.aliases:
            url = crawler.sharing.get_canonical_url(url)
        is_earlier = unquote(engine.get_file_name(url)) in self.earlier_files
        is_saved = is_earlier or url in self.aliases or url in crawler.pages or url in crawler.files
        if is_saved or url in ("/", engine.SEARCH_PAGE) or "{z}" in url:
            fragment = urlsplit(link).fragment
            return engine.get_relative_link(url, page_url) + (f"#{fragment}" if fragment else "")
        if url in crawler.refused or url == engine.CALL_PAGE:
            return engine.get_relative_link(engine.CALL_PAGE, page_url)
        return crawler.origin + url

    def _list_entries(self) -> list[dict[str, Any]]:
        """Return the entries of the search page: first the dataset rows that have coordinates, then the other pages."""
        pages = {}
        for url in (url for url in self.crawler.pages if "?" not in url):
            page = self._load_page(url)
            for about_others in page.xpath("//main//nav | //main//*[@data-about-others]"):
                about_others.drop_tree()
            title = engine.get_text(page.find(".//title")).rpartition(" · ")[0]
            pages[url] = {
                "url": url,
                "title": title,
                "words": _extract_search_words(engine.get_text(page.find(".//main"))),
            }
        for slug, place in self.places.items():
            if (home := reverse("site:territory", args=[slug])) in self.aliases:
                pages[home] = {"url": home, "title": place.name, "words": _extract_search_words(place.name)}
        places = []
        for row in (row for row in self.rows if row.get("lat") is not None):
            title = row.get("name") or row["title"]
            detail = f"{row['dataset']} · {row.get('address') or ''}"
            page = pages.get(row["url"], {}) if "name" not in row else {}  # a plan's page lists many resources
            entry = {"title": title, "detail": detail.strip(" ·"), "words": page.get("words", "")}
            places.append({**entry, "url": row["url"], "lat": str(row["lat"]), "lon": str(row["lon"])})
        placed = {row["url"] for row in self.rows if row.get("lat") is not None and "name" not in row}
        return places + sorted((each for url, each in pages.items() if url not in placed), key=lambda each: each["url"])


def _fill_commune(build: Callable[[], bytes], url: str) -> bytes:
    """Make "Try the live site" lead to the commune's own page."""
    return build().replace(ANY_COMMUNE.encode(), f"/t/{engine.split_url(url)[0]}/".encode(), 1)


def _extract_search_words(content: str) -> str:
    return " ".join(list(dict.fromkeys(text.tokenize(content)))[:MAX_WORDS])
