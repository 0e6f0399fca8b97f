"""Public views to submit a testimony without an account and follow it by private link."""

from typing import Any

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.after.lessons import queries as lessons_queries
from boucle.after.lessons import views
from boucle.after.lessons.models import Testimony
from boucle.after.lessons.testimonies import actions, emails
from boucle.after.lessons.testimonies.forms import CorrectTestimonyForm, SubmitTestimonyForm
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import form_pages, page_cache
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle import queries
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.actions import ProposalResult
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


class TestimonyPages(ContributionPages):
    app_name = "lessons"
    templates = {
        "propose": "lessons/contribution/propose.html",
        "follow": "lessons/contribution/follow.html",
        "revise": "lessons/contribution/revise.html",
        "ask": "lessons/contribution/ask.html",
    }
    my_label = gettext_lazy("my testimony")
    your_label = gettext_lazy("your testimony")
    receipt_title = gettext_lazy("Thank you, we have received your testimony")
    what_follows = gettext_lazy(
        "A referent will read it. If it leads to a lesson, you can find it through your private link."
    )
    verbs = (Verb.REVISE, Verb.WITHDRAW, Verb.RESTORE)
    has_title = False
    invalid_link_status = 404

    def find(self, request: HttpRequest, secret: str) -> Testimony | None:
        testimony = lessons_queries.find_contribution_testimony(queries.find_by_secret(secret))
        if testimony is not None:
            layout.set_page_territory(request, testimony.contribution.territory)
        return testimony

    def get_extra_context(self, own: Testimony) -> dict[str, Any]:
        return _build_follow_context(own)

    def list_history(self, contribution: Contribution) -> list[queries.HistoryEntry]:
        """Return an empty history, because the real history may show the reasons for an embargo."""
        return []

    def build_form(self, request: HttpRequest, own: Testimony) -> CorrectTestimonyForm:
        contribution = own.contribution
        last = queries.get_version(contribution)
        places = get_place_names(contribution.territory)
        return CorrectTestimonyForm(form_pages.get_post_data(request), testimony=own, seen=last, places=places)

    def save_form(self, own: Testimony, form: CorrectTestimonyForm, by: lifecycle_rules.Principal) -> None:
        actions.correct_testimony(testimony=own, by=by, **form.get_correction_fields())

    def get_revised_message(self, contribution: Contribution) -> str:
        """Return a confirmation that does not mention publication, because the text may be private."""
        return _("We have received your correction.")


PAGES = TestimonyPages()


def _build_follow_context(testimony: Testimony) -> dict[str, Any]:
    public_lessons = [
        lesson for lesson in lessons_queries.list_lessons_from_testimony(testimony) if lesson.contribution.is_public
    ]
    return {
        "testimony": testimony,
        "lessons": public_lessons,
        "rejections": lessons_queries.list_unpublished_rejections(testimony),
    }


@require_safe
@never_cache
def testimony_outcome(request: HttpRequest, token: str) -> HttpResponseBase:
    """Show a read-only page with a testimony and its lessons. Witnesses reach it through a signed link."""
    testimony = emails.find_by_token(token)
    if testimony is None:
        return PAGES.render_invalid_link(request)
    layout.set_page_territory(request, testimony.contribution.territory)
    context = {**_build_follow_context(testimony), "row": testimony.contribution}
    return page_cache.mark_private(views.render_lessons_page(request, "contribution/outcome", context))


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def create_testimony(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Submit a testimony. `?event=` preselects the event."""
    place = layout.enter_territory(request, slug)
    visitor = guard_rules.get_visitor(request)
    events = lessons_queries.list_events(place)
    initial = {
        "event": next((situation.pk for situation in events if situation.slug == request.GET.get("event")), None)
    }
    options: dict[str, Any] = {"events": events, "places": get_place_names(place), "initial": initial}
    form = SubmitTestimonyForm(form_pages.get_post_data(request), visitor=visitor, **options)

    def submit() -> ProposalResult:
        return actions.submit_testimony(
            territory=place,
            contact=form.contact(),
            by=lifecycle_rules.Principal(user=current_user.get_member_or_none(request)),
            form_key=form.cleaned_data["key"],
            **form.get_testimony_fields(),
        )

    context = {"title": _("Submit a testimony"), "back": reverse("lessons:list", args=[place.slug])}
    return PAGES.handle_proposal(request, form, submit, {**context, "back_label": _("What we learn")})


def get_place_names(place: Territory) -> frozenset[str]:
    """Return the names of the territory and its communes, whole and word by word.

    The testimony form warns about personal names, and uses this list to avoid mistaking a place for a person.
    """
    member_names = territories_queries.list_communes(place).values_list("name", flat=True)
    return frozenset(word for name in (place.name, *member_names) for word in (name, *name.replace("-", " ").split()))
