"""Public views: the register of lessons, a lesson and a testimony."""

from typing import Any

from django.core.paginator import Paginator
from django.http import Http404, HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.after.lessons import queries, rules, views
from boucle.after.lessons.engine import levels
from boucle.after.lessons.enums import Stage
from boucle.after.lessons.models import Lesson
from boucle.after.lessons.register import similarity, timeline
from boucle.after.lessons.testimonies import rules as testimonies_rules
from boucle.before.plans.activation.rehearsals import list_rehearsals
from boucle.before.plans.notes import rules as notes_rules
from boucle.commons.opendata import exports as opendata_exports
from boucle.commons.search.lists import parser
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.core import clock, page_cache
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries

PAGE_SIZE = 20
STAGE_FILTERS = {
    "open": (Stage.OBSERVED, Stage.ANALYSED, Stage.DECIDED, Stage.UNDER_WAY, Stage.DONE),
    "closed": (Stage.VERIFIED,),
    "refused": (Stage.REFUSED,),
}


@require_safe
def lesson_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a territory's lessons. `?show=` filters on open, closed or refused; `?format=` exports CSV, JSON or Atom."""
    place = layout.enter_group(request, slug)
    export_format = opendata_exports.parse_format(request)
    if export_format:
        search_filter, _errors = parser.parse_filter(request.GET, place, "lesson")
        return opendata_exports.export_response(request, search_filter, export_format)
    stages = queries.count_by_stage(place)
    show = request.GET.get("show", "")
    lessons = queries.list_public_lessons(place)
    shown = lessons.filter(stage__in=STAGE_FILTERS[show]) if show in STAGE_FILTERS else lessons
    context = {
        "place": place,
        "show": show if show in STAGE_FILTERS else "",
        "counts": {name: sum(stages.get(stage, 0) for stage in group) for name, group in STAGE_FILTERS.items()},
        "total": sum(stages.values()),
        "lessons": Paginator(shown, PAGE_SIZE).get_page(request.GET.get("page")),
        "can_manage": rules.can_manage(place.pk, request.user),
    }
    return page_cache.mark_public_if_anonymous(request, views.render_lessons_page(request, "list", context), place)


@require_safe
def lesson_detail(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show a lesson with its full timeline, and the next step for its managers."""
    lesson = views.get_readable_lesson(request, reference)
    place = lesson.contribution.territory
    can_manage = rules.can_manage(place.pk, request.user)
    context = build_lesson_context(lesson, request.user)
    context |= {"can_manage": can_manage, "next": _get_next_step_route(lesson) if can_manage else ""}
    context["proposals"] = notes_rules.list_visible_proposals(lesson.contribution, request.user) if can_manage else []
    context["rehearsals"] = list_rehearsals([lesson.pk], request.user)
    context["can_link_event"] = can_manage and rules.can_open_event(lesson, request.user)
    return page_cache.mark_public_if_anonymous(request, views.render_lessons_page(request, "lesson", context), place)


def build_lesson_context(lesson: Lesson, user: accounts_queries.AnyUser) -> dict[str, Any]:
    lesson_timeline = timeline.build_timeline(lesson, user)
    quoted = [each for each in lesson_timeline.testimonies if each.may_quote and each.contribution.is_public]
    return {
        "lesson": lesson,
        "row": lesson.contribution,
        "timeline": lesson_timeline,
        "level": levels.get_debrief_level(lesson.novelty, lesson.severity),
        "facts": queries.get_event_facts(lesson.event),
        "check_charts": [(check, timeline.build_check_chart(check)) for check in lesson_timeline.checks],
        "days_open": (clock.today() - lesson.observed_on).days,
        "similar": similarity.list_similar_lessons(lesson),
        "quoted": quoted,
        "unquoted_count": len(lesson_timeline.testimonies) - len(quoted),
        "other_testimony_count": len(lesson_timeline.testimonies) - 1,
    }


def _get_next_step_route(lesson: Lesson) -> str:
    return {
        Stage.OBSERVED: "analyse",
        Stage.ANALYSED: "decide",
        Stage.DECIDED: "act",
        Stage.UNDER_WAY: "change",
        Stage.DONE: "check",
    }.get(Stage(lesson.stage), "")


@require_safe
def testimony_detail(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show a published testimony. Lesson managers can also read unpublished testimonies."""
    testimony = queries.find_testimony(reference)
    can_manage = testimony is not None and rules.can_read_original(testimony, request.user)
    if testimony is None or not (testimony.contribution.is_public or can_manage):
        raise Http404
    place = territories_queries.find_group(testimony.contribution.territory)
    layout.set_page_territory(request, testimony.contribution.territory)
    context = {
        "testimony": testimony,
        "row": testimony.contribution,
        "can_manage": can_manage,
        "is_embargoed": testimonies_rules.is_embargoed(testimony),
        "lessons": [
            lesson for lesson in queries.list_lessons_from_testimony(testimony) if rules.can_see(lesson, request.user)
        ],
        "what": _("Witness observation"),
    }
    return page_cache.mark_public_if_anonymous(request, views.render_lessons_page(request, "testimony", context), place)
