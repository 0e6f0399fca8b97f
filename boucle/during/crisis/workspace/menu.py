"""The menu of a crisis workspace. It replaces the staff menu on every page that belongs to a situation.

Each of its eight sections opens on its first tab. A section's rare pages are links in the menu of that page.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.http import HttpRequest
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.during.crisis.group.queries import is_group
from boucle.during.crisis.open_items import worklist
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core import viewer
from boucle.foundation.core.navigation import NavLink
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation

# Mutual aid belongs to both menus. A parameter asks for the main one, and a cookie keeps it until a room is opened.
MENU_CHOICE, MAIN_MENU = "menu", "main"
KEEP_MAIN_MENU = f"?{MENU_CHOICE}={MAIN_MENU}"


@dataclass(frozen=True)
class Page:
    label: Any  # lazy
    route: str
    arguments: tuple[str, ...] = ("situation",)  # the route's arguments, as keys in `_build_url`
    icon: str = ""
    is_for_operators: bool = False  # a read-only member may not open it
    is_for_coordinators: bool = False
    is_real_only: bool = False  # hidden in an exercise, because the page shows real people
    is_for_groups: bool = False

    @property
    def is_in_both_menus(self) -> bool:
        return self.arguments == ("territory",)


@dataclass(frozen=True)
class Section:
    label: Any  # lazy
    icon: str
    tabs: Sequence[Page]
    links: Sequence[Page] = ()
    short_label: Any = ""  # lazy

    @property
    def pages(self) -> tuple[Page, ...]:
        return (*self.tabs, *self.links)


TO_HANDLE = Section(
    _("Open items"),
    "inbox",
    tabs=[Page(_("Open items"), "crisis:signals")],
    links=[Page(_("Requests for help"), "mutual_aid:board", ("territory",), "hand-helping", is_real_only=True)],
)
SECTIONS = (
    Section(
        _("Overview"),
        "layout-dashboard",
        tabs=[Page(_("Overview"), "crisis:board"), Page(_("Communes"), "crisis:group_board", is_for_groups=True)],
        links=[
            Page(_("Handover"), "crisis:handover", icon="arrow-left-right"),
            Page(_("Debrief"), "crisis:debrief", icon="messages-square"),
            Page(
                _("End of the crisis"),
                "moderation:situation_close",
                ("territory", "slug"),
                icon="lock",
                is_for_coordinators=True,
            ),
        ],
        short_label=pgettext_lazy("tab bar", "Overview"),
    ),
    TO_HANDLE,
    Section(
        _("People"),
        "users",
        tabs=[Page(_("People"), "crisis:people")],
        links=[Page(_("Welfare calls"), "mutual_aid:campaigns", ("territory",), "book-user", is_real_only=True)],
    ),
    Section(_("Map"), "map", tabs=[Page(_("Map"), "crisis:map")]),
    Section(
        _("Teams and resources"),
        "truck",
        tabs=[
            Page(_("Teams"), "crisis:field_staff", is_for_operators=True),
            Page(pgettext_lazy("workspace", "Resources"), "crisis:resources"),
            Page(_("Loans and neighbours"), "crisis:room_neighbour_sites"),
        ],
    ),
    Section(_("Emergency shelters"), "house", tabs=[Page(_("Emergency shelters"), "crisis:shelters")]),
    Section(
        pgettext_lazy("workspace", "Inform"),
        "megaphone",
        tabs=[
            Page(_("Alerts"), "crisis:alerts"),
            Page(_("Municipal orders"), "crisis:orders"),
            Page(_("Situation reports"), "crisis:reports"),
            Page(_("Public texts"), "moderation:situation", ("territory", "slug"), is_for_coordinators=True),
        ],
    ),
    Section(_("Log"), "scroll-text", tabs=[Page(_("Log"), "crisis:log")]),
)
# The other routes that belong to each page, by namespace. A route that is not here keeps the staff menu.
SUBPAGES = {
    "crisis:board": {"crisis": "phase phase_form transfer"},
    "crisis:handover": {"crisis": "role"},
    "moderation:situation_close": {"moderation": "situation_merge situation_reopen"},
    "crisis:debrief": {"crisis": "after_action_report debrief_lesson debrief_publish"},
    "crisis:signals": {
        "crisis": (
            "act_on_signal call confirm_signal deny_signal end_notice open_items photo reading_quality release_signal "
            "retract_decision signal sort_signal take_signal tasks write_notice"
        ),
        "tasks": "move task",
        "plans": "board conduct debrief debrief_empty debrief_write end play play_alone reached seen",
    },
    "crisis:field_staff": {"crisis": "door_streets team_sheet"},
    "crisis:map": {"crisis": "act_on_zone change_order end_order reach street_lines zone"},
    "crisis:people": {
        "crisis": (
            "add_party alert_calls declare door doors hosted_shelter_offers next_call offers party party_claim "
            "party_correct party_link party_note party_outside party_place unplaced "
            "party_request party_same party_split party_team "
            "party_unlink people_accesses round shelter_offers unaccounted"
        )
    },
    "crisis:shelters": {"crisis": "hosted_shelter_settings shelter shelter_settings"},
    "mutual_aid:board": {"mutual_aid": "call callbacks dispatch need_command volunteer volunteers"},
    "mutual_aid:campaigns": {
        "mutual_aid": (
            "add_registered_person campaign end_campaign next_call one_call register register_log registered_person"
        )
    },
    "crisis:room_neighbour_sites": {
        "crisis": "assign_request neighbour_inbox neighbour_site neighbour_sites new_neighbour_site new_request"
    },
    "crisis:alerts": {
        "crisis": (
            "alert alert_audio alert_poster change_alert decide_alert download_alert give_order hear_alert inform"
            " write_alert"
        )
    },
    "crisis:orders": {"crisis": "order write_order"},
    "crisis:reports": {
        "crisis": (
            "begin_report read_report read_report_file readers report report_fiches report_file report_tasks "
            "send_report sign_report unsubscribe_reports write_report"
        )
    },
    "crisis:log": {
        "crisis": (
            "acknowledge_entry add_line_files follow_line import_entries line line_file reader redact_line "
            "rule_out_danger sync_entries"
        )
    },
}
PAGES = {page.route: page for section in SECTIONS for page in section.pages}
PAGE_BY_ROUTE = PAGES | {
    f"{namespace}:{name}": PAGES[route]
    for route, namespaces in SUBPAGES.items()
    for namespace, names in namespaces.items()
    for name in names.split()
}


@dataclass(frozen=True)
class Workspace:
    situation: Situation
    menu: list[NavLink]
    tabs: list[NavLink]  # of the current section, if the page is one of several tabs
    links: list[NavLink]  # the current section's rare pages, for `crisis/workspace/links.html`


def build_workspace(request: HttpRequest) -> Workspace | None:
    """Build the crisis menu for the current page. Returns None outside a situation, or if the user has no access."""
    situation: Situation | None = getattr(request, "situation", None)
    route = request.resolver_match.view_name if request.resolver_match else ""
    current = PAGE_BY_ROUTE.get(route)
    if situation is None or current is None:
        return None
    if current.is_in_both_menus and request.GET.get(MENU_CHOICE, request.COOKIES.get(MENU_CHOICE)) == MAIN_MENU:
        return None
    if not accounts_rules.can(request.user, Right.SEE, territory_id=situation.territory_id, theme_id=None):
        return None
    allowed = _list_allowed_routes(request, situation)

    def build_links(pages: Sequence[Page]) -> list[NavLink]:
        return [
            NavLink(page.label, _build_url(page, situation), is_current=page.route == route, icon=page.icon)
            for page in pages
            if page.route in allowed
        ]

    section = next(each for each in SECTIONS if current in each.pages)
    menu = [_build_entry(each, situation, allowed, is_current=each is section) for each in SECTIONS]
    tabs = build_links(section.tabs)
    is_on_tab = len(tabs) > 1 and any(tab.is_current for tab in tabs)
    return Workspace(situation, menu, tabs if is_on_tab else [], build_links(section.links))


def _list_allowed_routes(request: HttpRequest, situation: Situation) -> set[str]:
    can_run = not situation.is_closed and accounts_rules.can_coordinate(request.user, situation.territory_id)
    is_real = situation.nature in PUBLIC_NATURES
    return {
        page.route
        for page in PAGES.values()
        if can_run or not page.is_for_coordinators
        if is_real or not page.is_real_only
        if not page.is_for_operators or not viewer.is_read_only(request)
        if not page.is_for_groups or is_group(situation.territory)
    }


def _build_entry(section: Section, situation: Situation, allowed: set[str], *, is_current: bool) -> NavLink:
    first = next(page for page in section.tabs if page.route in allowed)
    url = _build_url(first, situation)
    entry = NavLink(section.label, url, is_current, icon=section.icon, short_label=section.short_label)
    if section is not TO_HANDLE:
        return entry
    counts = worklist.count_crisis_tabs(situation)
    return replace(entry, count=counts.waiting, is_urgent=counts.emergencies.total > 0)


def _build_url(page: Page, situation: Situation) -> str:
    values = {"situation": situation.pk, "territory": situation.territory.slug, "slug": situation.slug}
    return reverse(page.route, args=[values[name] for name in page.arguments])
