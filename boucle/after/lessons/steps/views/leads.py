"""Turn a research session's lead into a lesson or a task."""

from datetime import date, datetime
from typing import Any
from uuid import NAMESPACE_URL, UUID, uuid5

from django.db import transaction
from django.http import HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.after.lessons import queries
from boucle.after.lessons.steps.actions import lessons
from boucle.after.lessons.steps.forms import TaskForm
from boucle.after.lessons.steps.views.steps import END_OF_DAY
from boucle.after.library import queries as library_queries
from boucle.commons.moderation.views import situation_context
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.tasks import actions as tasks_actions


@member_view("POST")
def create_lesson(request: MemberRequest, slug: str, reference: str) -> HttpResponseBase:
    """Begin a territory's lesson from a lead, once, and open its analysis."""
    place, user = situation_context.require_coordinator(request, slug)
    lead = _get_lead(reference)
    key = uuid5(NAMESPACE_URL, f"lead:{lead.uid}:{place.code}")
    with transaction.atomic():
        lesson = lessons.create_lesson(territory=place, user=user, title=lead.title, raw=lead.text, form_key=key)
        lessons.link_source(lesson=lesson, user=user, source=lead)
    return redirect("lessons:lesson", lesson.contribution.reference)


@member_view("GET", "POST")
def create_task(request: MemberRequest, slug: str, reference: str) -> HttpResponseBase:
    """Give somebody a task that comes from a lead."""
    place, user = situation_context.require_coordinator(request, slug)
    lead = _get_lead(reference)
    form = TaskForm(
        form_pages.get_post_data(request), people=queries.list_possible_owners(place), initial={"title": lead.title}
    )
    del form.fields["email"]

    def save(*, due: date, key: UUID | None, **fields: Any) -> None:
        due_at = timezone.make_aware(datetime.combine(due, END_OF_DAY))
        draft = tasks_actions.TaskDraft(due_at=due_at, detail=lead.text, origin=lead, form_key=key, **fields)
        tasks_actions.create_task(territory=place, draft=draft, by=user)

    back = reverse("library:sheet", args=[lead.reference])
    return form_pages.form_page(
        request,
        form,
        save=lambda data: save(**data),
        success=_("The task is created."),
        next_url=back,
        title=_("Make it a task"),
        lede=lead.title,
        cancel_url=back,
    )


def _get_lead(reference: str) -> Contribution:
    article = library_queries.find_article(reference)
    return or_404(article.contribution if article and article.can_be_taken_up else None)
