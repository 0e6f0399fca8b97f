"""The menu of a crisis workspace. It replaces the staff menu on every page that belongs to a situation."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from django.http import HttpRequest
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.during.cases import queries as cases_queries
from boucle.during.crisis.group.queries import is_group
from boucle.during.crisis.models import Signal
from boucle.during.crisis.resources import queries as resources_queries
from boucle.during.crisis.signals import queue
from boucle.during.mutual_aid.queries.callees import select_callees_to_reach
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core.counts import count_together
from boucle.foundation.core.navigation import NavLink
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.queries import match_granting

# Mutual aid is in both menus. Its pages keep the one that led to them: a parameter names it, a cookie remembers it.
MENU_CHOICE, MAIN_MENU, CRISIS_MENU = "menu", "main", "crisis"
KEEP_MAIN_MENU = f"?{MENU_CHOICE}={MAIN_MENU}"
KEEP_CRISIS_MENU = f"?{MENU_CHOICE}={CRISIS_MENU}"


@dataclass(frozen=True)
class Page:
    label: Any  # lazy
    route: str
    arguments: tuple[str, ...] = ("situation",)  # the route's arguments, as keys of `_build_route_arguments`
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
    pages: Sequence[Page]
    short_label: Any = ""  # lazy


SECTIONS = (
    Section(
        _("Overview"),
        "layout-dashboard",
        (
            Page(_("Overview"), "crisis:board"),
            Page(_("Handover"), "crisis:handover"),
            Page(_("End of the crisis"), "moderation:situation_close", ("territory", "slug"), is_for_coordinators=True),
            Page(_("Debrief"), "crisis:debrief"),
        ),
        short_label=pgettext_lazy("tab bar", "Overview"),
    ),
    Section(_("Communes"), "landmark", (Page(_("Communes"), "crisis:group_board", is_for_groups=True),)),
    Section(_("Signals"), "inbox", (Page(_("Signals"), "crisis:signals"),)),
    Section(_("Tasks"), "list-checks", (Page(_("Tasks"), "crisis:tasks"), Page(_("Teams"), "crisis:field_staff"))),
    Section(_("Map"), "map", (Page(_("Map"), "crisis:map"),)),
    Section(
        pgettext_lazy("workspace", "People"),
        "users",
        (
            Page(_("Who is where"), "crisis:people"),
            Page(_("Emergency shelters"), "crisis:shelters"),
            Page(_("Requests for help"), "mutual_aid:board", ("territory",), is_real_only=True),
            Page(_("Welfare calls"), "mutual_aid:campaigns", ("territory",), is_real_only=True),
        ),
    ),
    Section(
        pgettext_lazy("workspace", "Resources"),
        "truck",
        (
            Page(pgettext_lazy("workspace", "Resources"), "crisis:resources"),
            Page(_("Loans and neighbours"), "crisis:room_neighbour_sites"),
        ),
    ),
    Section(
        _("Communication"),
        "megaphone",
        (
            Page(_("Alerts"), "crisis:alerts"),
            Page(_("Municipal orders"), "crisis:orders"),
            Page(_("Situation reports"), "crisis:reports"),
            Page(_("Public instructions"), "moderation:situation", ("territory", "slug"), is_for_coordinators=True),
        ),
    ),
    Section(_("Log"), "scroll-text", (Page(_("Log"), "crisis:log"),)),
)
# The other routes that show each page as current, by namespace. A route that is not here keeps the staff menu.
SUBPAGES = {
    "crisis:board": {"crisis": "open_items"},
    "crisis:handover": {"crisis": "role"},
    "moderation:situation_close": {"moderation": "situation_merge situation_reopen"},
    "crisis:debrief": {"crisis": "after_action_report debrief_lesson debrief_publish"},
    "crisis:signals": {
        "crisis": (
            "act_on_signal call confirm_signal deny_signal end_notice photo reading_quality release_signal "
            "retract_decision signal sort_signal take_signal write_notice"
        )
    },
    "crisis:tasks": {
        "tasks": "move task",
        "plans": "board conduct debrief debrief_empty debrief_write end play play_alone reached seen",
    },
    "crisis:field_staff": {"crisis": "door_streets team_sheet"},
    "crisis:map": {"crisis": "act_on_zone change_order end_order give_order street_lines zone"},
    "crisis:people": {
        "crisis": (
            "add_party alert_calls declare door doors hosted_shelter_offers next_call offers party party_claim "
            "party_correct party_link party_outside party_place unplaced "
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
    "crisis:alerts": {"crisis": "alert change_alert decide_alert download_alert write_alert"},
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


def build_workspace(request: HttpRequest) -> Workspace | None:
    """Build the crisis menu for the current page. Returns None outside a situation, or if the user has no access."""
    situation: Situation | None = getattr(request, "situation", None)
    current = _find_current_page(request)
    if situation is None or current is None:
        return None
    if current.is_in_both_menus and request.GET.get(MENU_CHOICE, request.COOKIES.get(MENU_CHOICE)) == MAIN_MENU:
        return None
    if not accounts_rules.can(request.user, Right.SEE, territory_id=situation.territory_id, theme_id=None):
        return None
    counts = _count_waiting(situation)
    arguments = _build_route_arguments(situation)
    menu = []
    allowed = _list_allowed_pages(situation, request.user)
    for section in SECTIONS:
        links = [
            NavLink(
                page.label,
                _build_url(page, arguments),
                page is current,
                counts.get(page.route, 0),
            )
            for page in section.pages
            if page.route in allowed
        ]
        if links:
            is_current = any(link.is_current for link in links)
            count = sum(link.count for link in links)
            children = [link for link in links if link.label != section.label] if links[1:] else []
            link = NavLink(section.label, links[0].url, is_current, count, children, section.icon, section.short_label)
            is_urgent = section.pages[0].route == "crisis:signals" and counts["emergencies"] > 0
            menu.append(replace(link, is_urgent=is_urgent))
    return Workspace(situation, menu)


def _find_current_page(request: HttpRequest) -> Page | None:
    return PAGE_BY_ROUTE.get(request.resolver_match.view_name) if request.resolver_match else None


def _list_allowed_pages(situation: Situation, user: accounts_queries.AnyUser) -> set[str]:
    can_run = not situation.is_closed and accounts_rules.can_coordinate(user, situation.territory_id)
    is_real = situation.nature in PUBLIC_NATURES
    return {
        page.route
        for page in PAGES.values()
        if (can_run or not page.is_for_coordinators) and (is_real or not page.is_real_only)
        if is_group(situation.territory) or not page.is_for_groups
    }


def _build_route_arguments(situation: Situation) -> dict[str, int | str]:
    return {"situation": situation.pk, "territory": situation.territory.slug, "slug": situation.slug}


def _build_url(page: Page, arguments: dict[str, int | str]) -> str:
    path = reverse(page.route, args=[arguments[name] for name in page.arguments])
    return path + KEEP_CRISIS_MENU if page.is_in_both_menus else path


def _count_waiting(situation: Situation) -> dict[str, int]:
    inside = [situation.territory_id]
    signals = Signal.objects.filter(queue.OPEN, queue.UNREAD | queue.URGENT, room=situation.pk)
    needs = select_open_needs().filter(match_granting(inside, GroupAccess.NAMES, "contribution__territory"))
    callees = select_callees_to_reach().filter(match_granting(inside, GroupAccess.NAMES, "campaign__territory"))
    cases = cases_queries.select_cases(situation)
    return count_together(
        {
            "crisis:signals": signals,
            "emergencies": signals.filter(queue.URGENT),
            "crisis:tasks": Task.objects.open().filter(situation=situation),
            "crisis:resources": resources_queries.select_idle_commitments(situation.pk),
            "mutual_aid:board": needs,
            "crisis:people": cases.filter(cases_queries.IS_NAMED, cases_queries.IS_OPEN),
            "mutual_aid:campaigns": callees.filter(case=None),
        }
    )
