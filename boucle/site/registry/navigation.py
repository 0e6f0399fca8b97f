"""Public navigation and footer links.

Routes are referenced by name, so that this module imports no views.
"""

from collections.abc import Iterable, Sequence

from django.http import HttpRequest
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from boucle.commons.plugins.registry import Entry, Link, list_plugins
from boucle.foundation.core.navigation import NavLink
from boucle.foundation.server.queries import mail_server
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from boucle.site.registry.accessibility import MENTION

OWN_MENU = (
    Entry(_("Prepare"), "plans:list", ("plans", "town", "dominos")),
    Entry(_("Help one another"), "initiatives:list", ("initiatives", "mutual_aid", "crisis", "recovery")),
    Entry(_("Learn"), "lessons:list", ("lessons", "library")),
)
OPEN_DATA_LINKS = (
    Entry(_("Datasets and map layers"), "catalogue:page"),
    Entry(_("Follow with Atom"), "opendata:feed"),
    Entry(_("Developer API"), "opendata:api", in_territory=False),
)
ABOUT_LINKS = (
    Entry(_("Legal notice"), "site:about", in_territory=False),
    Entry(_("Personal data"), "site:rights", in_territory=False),
    Entry(_("How listings are reviewed"), "site:charter", in_territory=False),
    Entry(MENTION, "site:accessibility", in_territory=False),
)
READING_LINKS = (
    Entry(_("Follow by email"), "messages:subscribe", needs_email=True),
    Entry(_("Alerts"), "crisis:public_alerts"),
    Entry(_("Get alerts on your phone"), "crisis:sign_up"),
    Entry(_("Search everywhere"), "search:global"),
    Entry(_("User guide"), "site:guides", in_territory=False),
)


def list_main_menu() -> list[Entry]:
    return [*OWN_MENU, *(entry for plugin in list_plugins() for entry in plugin.main_menu)]


def list_footer(column: str) -> Sequence[Entry]:
    added = [entry for plugin in list_plugins() for entry in plugin.footer]
    columns: dict[str, Sequence[Entry]] = {
        "open_data": OPEN_DATA_LINKS,
        "here": [*added, *ABOUT_LINKS],
        "read": READING_LINKS,
    }
    return columns[column]


def find_home_territory(territory: Territory | None) -> Territory | None:
    """Return the territory that the layout's links lead to: this one, if the site serves it."""
    return territory if territory and territories_queries.is_served(territory) else None


def build_home_url(territory: Territory | None) -> str:
    return reverse("site:territory", args=[territory.slug]) if territory else reverse("site:home")


def build_main_menu(
    territory: Territory, namespace: str, path: str, *, has_plan: bool, links: Sequence[Link]
) -> list[NavLink]:
    """Build the residents' menu. `links` are those that the plugins add for this territory, such as its kit."""
    entries = [entry for entry in list_main_menu() if has_plan or entry.route != "plans:list"]
    extra = [NavLink(link.label, link.url, path.startswith(link.url)) for link in links]
    is_under_link = any(link.is_current for link in extra)
    return [*build_links(entries, territory, "" if is_under_link else namespace), *extra]


def build_links(entries: Iterable[Entry], territory: Territory | None, namespace: str = "") -> list[NavLink]:
    """Build a menu's links. `namespace` is that of the current route."""
    found = [(entry, _build_entry_url(entry, territory)) for entry in entries]
    return [NavLink(entry.label, url, namespace in entry.namespaces) for entry, url in found if url]


def build_site_url(route: str, territory: Territory | None, *args: str) -> str:
    """Return the URL of a page of the whole site, which keeps the commune from which it is reached."""
    return reverse(route, args=args) + build_commune_query(territory)


def build_commune_query(territory: Territory | None) -> str:
    return f"?commune={territory.slug}" if territory and not territory.is_open else ""


def _build_entry_url(entry: Entry, territory: Territory | None) -> str:
    if entry.needs_email and mail_server.is_unconfigured():
        return ""
    if not entry.in_territory:
        return build_site_url(entry.route, territory) if entry.route.startswith("site:") else reverse(entry.route)
    return reverse(entry.route, args=[territory.slug]) if territory else ""


def get_namespace(request: HttpRequest) -> str:
    match = request.resolver_match
    return match.namespace if match else ""
