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
from boucle.during.crisis.models import Room, Signal
from boucle.during.crisis.resources import queries as resources_queries
from boucle.during.crisis.signals import queue
from boucle.during.mutual_aid.queries.callees import select_callees_to_reach
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core.counts import count_together
from boucle.foundation.core.navigation import NavLink
from boucle.foundation.live import queries as live_queries
from boucle.foundation.live.summaries import Reader
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.queries import match_granting

CRISIS, MUTUAL_AID = "boucle.during.crisis", "boucle.during.mutual_aid"
ACTIVATION_VIEWS = "boucle.before.plans.activation.views"
# Mutual aid is in both menus. Its pages keep the one that led to them: a parameter names it, a cookie remembers it.
MENU_CHOICE, MAIN_MENU, CRISIS_MENU = "menu", "main", "crisis"
KEEP_MAIN_MENU = f"?{MENU_CHOICE}={MAIN_MENU}"
KEEP_CRISIS_MENU = f"?{MENU_CHOICE}={CRISIS_MENU}"


@dataclass(frozen=True)
class Page:
    label: Any  # lazy
    route: str
    views: tuple[str, ...]  # this page is highlighted for the views whose dotted path starts with one of these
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
            Page(_("Overview"), "crisis:board", (f"{CRISIS}.board.views", f"{CRISIS}.open_items")),
            Page(_("Handover"), "crisis:handover", (f"{CRISIS}.handover",)),
            Page(
                _("End of the crisis"),
                "moderation:situation_close",
                (f"{CRISIS}.closure",),
                ("territory", "slug"),
                is_for_coordinators=True,
            ),
            Page(_("Debrief"), "crisis:debrief", ("boucle.after.lessons.debrief",)),
        ),
        short_label=pgettext_lazy("tab bar", "Overview"),
    ),
    Section(
        _("Communes"),
        "landmark",
        (Page(_("Communes"), "crisis:group_board", (f"{CRISIS}.group.views.group_board",), is_for_groups=True),),
    ),
    Section(
        _("Signals"),
        "inbox",
        (
            Page(
                _("Signals"),
                "crisis:signals",
                (f"{CRISIS}.signals.views", f"{CRISIS}.classification", f"{CRISIS}.verification.views"),
            ),
        ),
    ),
    Section(
        _("Tasks"),
        "list-checks",
        (
            Page(
                _("Tasks"),
                "crisis:tasks",
                (
                    f"{CRISIS}.team.views.tasks",
                    "boucle.foundation.tasks.views.task_detail",
                    "boucle.foundation.tasks.views.update_task",
                    f"{ACTIVATION_VIEWS}.activations",
                    f"{ACTIVATION_VIEWS}.control",
                ),
            ),
            Page(_("Teams"), "crisis:field_staff", (f"{CRISIS}.people.views.teams.team_",)),
        ),
    ),
    Section(_("Map"), "map", (Page(_("Map"), "crisis:map", (f"{CRISIS}.zones", f"{CRISIS}.alerts.orders")),)),
    Section(
        pgettext_lazy("workspace", "People"),
        "users",
        (
            Page(_("Who is where"), "crisis:people", (f"{CRISIS}.people",)),
            Page(
                _("Emergency shelters"),
                "crisis:shelters",
                (f"{CRISIS}.shelters.views.shelters", f"{CRISIS}.shelters.views.register.shelter_register"),
            ),
            Page(
                _("Requests for help"),
                "mutual_aid:board",
                (f"{MUTUAL_AID}.board", f"{MUTUAL_AID}.volunteers"),
                ("territory",),
                is_real_only=True,
            ),
            Page(
                _("Welfare calls"),
                "mutual_aid:campaigns",
                (f"{MUTUAL_AID}.calls", f"{MUTUAL_AID}.register"),
                ("territory",),
                is_real_only=True,
            ),
        ),
    ),
    Section(
        pgettext_lazy("workspace", "Resources"),
        "truck",
        (
            Page(pgettext_lazy("workspace", "Resources"), "crisis:resources", (f"{CRISIS}.resources",)),
            Page(_("Loans and neighbours"), "crisis:room_neighbour_sites", (f"{CRISIS}.neighbour_sites",)),
        ),
    ),
    Section(
        _("Communication"),
        "megaphone",
        (
            Page(_("Alerts"), "crisis:alerts", (f"{CRISIS}.alerts.views.staff",)),
            Page(_("Municipal orders"), "crisis:orders", (f"{CRISIS}.orders",)),
            Page(_("Situation reports"), "crisis:reports", (f"{CRISIS}.reports.views",)),
            Page(
                _("Public instructions"),
                "moderation:situation",
                ("boucle.commons.moderation.views.situation.edit_situation",),
                ("territory", "slug"),
                is_for_coordinators=True,
            ),
        ),
    ),
    Section(_("Log"), "scroll-text", (Page(_("Log"), "crisis:log", (f"{CRISIS}.log",)),)),
)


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
    channel = Room(pk=situation.pk).channel
    reader = Reader(request, channel, live_queries.get_last_event_number(channel))
    counts = reader.get("menu", lambda: _count_waiting(situation), can_lag=True)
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
    view = request.resolver_match.func if request.resolver_match else None
    path = f"{view.__module__}.{view.__name__}" if view else ""
    pages = [page for section in SECTIONS for page in section.pages]
    matches = {prefix: page for page in pages for prefix in page.views if path.startswith(prefix)}
    return matches[max(matches, key=len)] if matches else None


def _list_allowed_pages(situation: Situation, user: accounts_queries.AnyUser) -> set[str]:
    can_run = not situation.is_closed and accounts_rules.can_coordinate(user, situation.territory_id)
    is_real = situation.nature in PUBLIC_NATURES
    return {
        page.route
        for section in SECTIONS
        for page in section.pages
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
