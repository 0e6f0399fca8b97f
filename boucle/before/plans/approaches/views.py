"""Views to compare planning approaches, place them on two axes and choose one."""

import secrets
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from django import forms
from django.conf import settings
from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.before.plans import rules, views
from boucle.before.plans.approaches import actions, charts, placements
from boucle.before.plans.models import Plan
from boucle.before.plans.models.placement import AXIS_LIMIT
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages, page_cache
from boucle.foundation.core.errors import ThrottledError
from boucle.foundation.core.fields import LineField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.situations.views import layout

SLIDER_STEP = 5
CENTRE = (0, 0)
Points = dict[str, tuple[int, int] | None]
COOKIE_NAME = "boucle_way"  # signed random token; only its hash is stored
COOKIE_MAX_AGE = 365 * 24 * 60 * 60
ROW_LABELS = {
    "stakes": gettext_lazy("What is at stake"),
    "actors": gettext_lazy("Who takes part"),
    "principles": gettext_lazy("How it works"),
    "dynamics": gettext_lazy("How it changes"),
    "pluses": gettext_lazy("Advantages"),
    "minuses": gettext_lazy("Disadvantages"),
}


class ApproachForm(ButtonForm):
    way = LineField()
    steps = LineField()


@dataclass(frozen=True)
class PlacementRow:
    code: str
    name: str
    box: forms.BoundField
    x: forms.BoundField
    y: forms.BoundField


def _build_axis_field(label: Any) -> forms.IntegerField:
    slider = forms.NumberInput(attrs={"type": "range", "min": -AXIS_LIMIT, "max": AXIS_LIMIT, "step": SLIDER_STEP})
    return forms.IntegerField(
        label=label, min_value=-AXIS_LIMIT, max_value=AXIS_LIMIT, initial=0, required=False, widget=slider
    )


class PlacementForm(forms.Form):
    """A form to place each approach on the two axes, with a checkbox and two sliders.

    A placement is saved if its box is ticked or a slider was moved. It is deleted if the box is unticked and the
    sliders were not moved.
    """

    def __init__(
        self,
        *args: Any,
        subjects: Sequence[tuple[str, str]],
        mine: dict[str, tuple[int, int]],
        **options: Any,
    ) -> None:
        super().__init__(*args, **options)
        self.subjects = subjects
        self.mine = mine
        for code, _name in subjects:
            x, y = mine.get(code, CENTRE)
            self.fields[f"box-{code}"] = forms.BooleanField(
                label=gettext_lazy("Give my position"), required=False, initial=code in mine
            )
            self.fields[f"x-{code}"] = _build_axis_field(gettext_lazy("From top down to bottom up"))
            self.fields[f"y-{code}"] = _build_axis_field(gettext_lazy("From linear to circular"))
            self.fields[f"x-{code}"].initial = x
            self.fields[f"y-{code}"].initial = y

    def rows(self) -> list[PlacementRow]:
        return [
            PlacementRow(code, name, self[f"box-{code}"], self[f"x-{code}"], self[f"y-{code}"])
            for code, name in self.subjects
        ]

    def get_points(self) -> Points:
        """Return the placements by approach code. None means that the placement must be deleted."""
        return {code: self.get_point(code) for code, _name in self.subjects if self.should_save_or_delete(code)}

    def should_save_or_delete(self, code: str) -> bool:
        return code in self.mine or self.get_point(code) is not None

    def get_point(self, code: str) -> tuple[int, int] | None:
        data = self.cleaned_data
        position = (data.get(f"x-{code}") or 0, data.get(f"y-{code}") or 0)
        return position if data.get(f"box-{code}") or position != self.mine.get(code, CENTRE) else None


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def approach_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Compare the four planning approaches, chart people's placements, and save one's own."""
    plan = views.get_readable_plan(request, slug)
    token = _get_participant_token(request)
    mine = placements.get_own_placements(plan, token)
    form = PlacementForm(form_pages.get_post_data(request), subjects=placements.list_subjects(), mine=mine)

    def save(_data: dict[str, Any]) -> str:
        visitor = guard_rules.get_visitor(request)
        guard_actions.record_submission(network=visitor.network)
        if visitor.is_blocked:
            raise ThrottledError(
                _("Too many forms were sent from your network in the last hour. Try again in an hour.")
            )
        own_token = token or secrets.token_urlsafe(16)
        actions.save_placements(plan=plan, token=own_token, points=form.get_points())
        return own_token

    return form_pages.form_page(
        request,
        form,
        save=save,
        next_url=partial(_redirect_with_cookie, request),
        render_form=lambda: _render_approaches(request, plan, form),
    )


def _get_participant_token(request: HttpRequest) -> str:
    signed_cookie = request.get_signed_cookie(COOKIE_NAME, default="", salt="boucle.plans.way", max_age=COOKIE_MAX_AGE)
    return str(signed_cookie)


def _redirect_with_cookie(request: HttpRequest, token: str) -> HttpResponse:
    response = redirect(f"{request.path}?kept=1#places")
    response.set_signed_cookie(
        COOKIE_NAME,
        token,
        salt="boucle.plans.way",
        max_age=COOKIE_MAX_AGE,
        path=request.path,
        httponly=True,
        samesite="Lax",
        secure=settings.SESSION_COOKIE_SECURE,
    )
    return page_cache.mark_private(response)


def _render_approaches(request: HttpRequest, plan: Plan, form: PlacementForm) -> HttpResponse:
    approaches = placements.list_approaches()
    subjects = placements.list_placements_by_subject(plan)
    is_coordinator = accounts_rules.can_coordinate(request.user, plan.territory_id)
    context: dict[str, Any] = {
        "workshops_route": "site:participation" if is_coordinator else "workshops:list",
        "plan": plan,
        "approaches": approaches,
        "grid": [(head, [approach.rows[name] for approach in approaches]) for name, head in ROW_LABELS.items()],
        "columns": [
            (approach, [(head, approach.rows[name]) for name, head in ROW_LABELS.items()]) for approach in approaches
        ],
        "chosen": placements.find_approach(plan.model),
        "form": form,
        "figure": charts.build_placement_chart(subjects),
        "ends": charts.get_axis_labels(),
        "minimum": placements.MIN_PARTICIPANTS,
        "is_saved": "kept" in request.GET and not form.is_bound,
        "can_manage": request.user.is_authenticated and rules.can_manage(plan, request.user),
    }
    return page_cache.mark_private(
        layout.render_page(request, "plans/approaches.html", context, status=form_pages.get_form_status(form))
    )


@member_view("POST")
def choose_approach(request: MemberRequest, slug: str) -> HttpResponse:
    """Set a plan's planning approach, optionally creating a draft section from its steps."""
    plan, user = views.get_managed_plan(request, slug)
    data = ApproachForm.parse(request)
    choose = partial(actions.choose_approach, plan=plan, user=user, code=data["way"], with_steps=bool(data["steps"]))
    saved = form_pages.run_with_message(request, "", choose)
    if saved and saved.result:
        messages.success(request, _("The plan follows this method. Its steps are in a draft section."))
        return views.redirect_to_section(saved.result)
    if saved:
        messages.success(request, _("The plan follows this method."))
    return redirect("plans:approaches", plan.slug)
