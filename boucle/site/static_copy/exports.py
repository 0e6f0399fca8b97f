"""Build a static copy: the crawled pages, a search page with a map, and a page of numbers to call."""

import json
import re
import zlib
from collections.abc import Iterator
from functools import partial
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
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.site.static_copy import engine, folder, queries
from boucle.site.static_copy.crawler import Crawler, ExportError

DATE_SCRIPT, UNAVAILABLE_PAGE = "/saved-date.js", "/unavailable.html"
DATE_PLACEHOLDER = '<time id="saved-at"></time>'
SCRIPTS = ("territories/map.js", "site/saved_search.js")
MAP_FILES = ("leaflet/leaflet.js", "leaflet/leaflet.css", "territories/leaflet_map.js", "territories/map.css")
MAX_WORDS = 400  # distinct words indexed per page


def export_site(territory: Territory, root: Path, situation: Situation | None = None) -> folder.Changes:
    """Write the territory's public pages to a folder. With `situation`, write only that closed situation's pages."""
    saved_at = formats.date_format(timezone.localtime(clock.now()), "DATETIME_FORMAT")
    copy = _SiteCopy(territory, situation)
    script = f"document.getElementById('saved-at').textContent = {json.dumps(saved_at)};\n"
    # A script supplies the export date, so that unchanged pages need not be rewritten.
    copy.crawler.files[DATE_SCRIPT] = script.encode()
    copy.crawler.files[UNAVAILABLE_PAGE] = copy.render("unavailable").encode()
    names = [unquote(engine.get_file_name(url)) for url in copy.list_urls()]
    dated = DATE_PLACEHOLDER.replace("><", f">{escape(saved_at)}<").encode()
    files = zip(names, copy.build_files(), strict=True)
    return folder.update(root, names, files, lambda page: page.replace(DATE_PLACEHOLDER.encode(), dated, 1))


class _SiteCopy:
    def __init__(self, territory: Territory, situation: Situation | None) -> None:
        self.territory, self.situation = territory, situation
        self.crawler = crawler = Crawler(territory, is_archive=situation is not None)
        self.phone = find_help_phone(territory)
        home = reverse("site:territory", args=[territory.slug])
        self.home = f"{home}s/{situation.slug}/" if situation else home
        rows = queries.list_archive_rows(situation) if situation else queries.list_rows(territory)
        self.rows = [{**row, "url": engine.normalize_url(row.get("url") or "#", "/", crawler.origin)} for row in rows]
        crawler.crawl([self.home, *(row["url"] for row in self.rows), *map(static, SCRIPTS + MAP_FILES)])
        if self.home not in crawler.pages:
            raise ExportError(_("%(url)s is not a public page.") % {"url": self.home})
        if situation:  # also copy the pages that the situation links to, such as its debrief and lessons
            links = engine.list_links(self._load_page(self.home).find(".//main"))
            crawler.crawl(engine.normalize_url(link, self.home, crawler.origin) for link in links)
        else:
            crawler.crawl(queries.list_tile_urls(territory))
        self.search_form, self.whom_to_call = self.render("search_form"), self.render("call")

    def render(self, template: str, **context: Any) -> str:
        shared = {"territory": self.territory, "archived": self.situation, "phone": self.phone}
        emergency = self.territory.country.lower()
        return render_to_string(f"site/saved/{template}.html", {**shared, "emergency": emergency, **context}).strip()

    def list_urls(self) -> list[str]:
        return [*self.crawler.pages, "/", engine.CALL_PAGE, engine.SEARCH_PAGE, *self.crawler.files]

    def build_files(self) -> Iterator[bytes]:
        """Yield each file's content, in the order of `list_urls`."""
        for url in self.crawler.pages:
            yield self._convert_to_static(self._load_page(url), url, url)
        yield self._convert_to_static(self._load_page(self.home), "/", self.home)
        yield self._build_page(engine.CALL_PAGE, self.render("call_page"))
        # Browsers do not let a file:// page fetch other files, so the outline is embedded as a data: URL.
        outline = f"data:application/json,{quote(json.dumps(background.serialize_background(self.territory)))}#"
        yield self._build_page(engine.SEARCH_PAGE, self.render("search", entries=self._list_entries(), outline=outline))
        yield from self.crawler.files.values()

    def _load_page(self, url: str) -> Any:
        page = engine.parse_page(zlib.decompress(self.crawler.pages[url]))
        engine.strip_page(page, is_archive=self.situation is not None)
        # Remove the date from the footer, or every page would change at each export. The banner shows the date.
        page_date = re.escape(_("Page of %(moment)s.") % {"moment": "MOMENT"}).replace("MOMENT", ".*")
        for paragraph in page.xpath("//footer[not(ancestor::main)]/div/p[last()]"):
            words = re.sub(page_date, "", paragraph.text_content(), flags=re.DOTALL)
            paragraph.clear()
            paragraph.text = words
        return page

    def _build_page(self, url: str, markup: str) -> bytes:
        page, main = self._load_page(self.home), engine.parse_page(markup.encode()).find(".//main")
        engine.replace_forms(page, "", "")
        home_main = page.find(".//main")
        home_main.getparent().replace(home_main, main)
        page.find(".//title").text = f"{engine.get_text(main.find('.//h1'))} · {self.territory.name}"
        return self._convert_to_static(page, url, self.home, has_own_forms=True)

    def _convert_to_static(self, page: Any, url: str, live_url: str, *, has_own_forms: bool = False) -> bytes:
        if not has_own_forms:
            engine.replace_forms(page, self.search_form, self.whom_to_call)
        engine.add_banner_and_noindex(page, self.render("banner"))
        engine.rewrite_links(page, partial(self._convert_link, live_url, url))
        page.get_element_by_id("saved-live").set("href", self.crawler.origin + live_url)
        return engine.serialize_page(page)

    def _convert_link(self, base: str, page_url: str, link: str) -> str:
        crawler = self.crawler
        url = engine.normalize_url(link, base, crawler.origin)
        if not url:
            return link
        if url in crawler.pages or url in crawler.files or url in ("/", engine.SEARCH_PAGE) or "{z}" in url:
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
        places = []
        for row in (row for row in self.rows if row.get("lat") is not None):
            title, detail = row.get("name") or row["title"], f"{row['dataset']} · {row.get('address') or ''}"
            page = pages.get(row["url"], {}) if "name" not in row else {}  # a plan's page lists many resources
            entry = {"title": title, "detail": detail.strip(" ·"), "words": page.get("words", "")}
            places.append({**entry, "url": row["url"], "lat": str(row["lat"]), "lon": str(row["lon"])})
        placed = {row["url"] for row in self.rows if row.get("lat") is not None and "name" not in row}
        return places + sorted((each for url, each in pages.items() if url not in placed), key=lambda each: each["url"])


def _extract_search_words(content: str) -> str:
    return " ".join(list(dict.fromkeys(text.tokenize(content)))[:MAX_WORDS])
