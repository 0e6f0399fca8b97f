"""The page on which a coordinator reads the whole plan, and adopts or confirms it."""

import re
from dataclasses import replace
from typing import Any

from django import forms
from django.http import HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.before.plans import views
from boucle.before.plans.adoption import actions, approvals, queries
from boucle.before.plans.leaflet import queries as leaflet_queries
from boucle.before.plans.models import Plan
from boucle.before.plans.printing import content, parts
from boucle.before.plans.sections import changes, summary
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, form_pages
from boucle.foundation.core.fields import DateField
from boucle.foundation.core.params import get_seen
from boucle.foundation.documents.blocks import Part
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.forms import VersionedForm

ADOPTION_ORDER = re.compile(r"(?i)arrêté d.adoption|adoption order")


class AdoptionForm(VersionedForm):
    on = DateField(label=pgettext_lazy("adoption", "Date of the decision"), initial=clock.today)
    publishes_leaflet = forms.BooleanField(label=gettext_lazy("Publish the leaflet for residents"), required=False)


class MayorsForm(forms.Form):
    hides_optional = True

    def __init__(self, *args: Any, plan: Plan, **options: Any) -> None:
        super().__init__(*args, **options)
        self.communes = {f"commune_{each.code}": each for each in approvals.list_communes(plan)}
        dates = dict(plan.mayor_approvals.values_list("commune", "on"))
        for name, commune in self.communes.items():
            self.fields[name] = DateField(label=commune.name, required=False, initial=dates.get(commune.pk))

    def clean(self) -> None:
        for name in [name for name, day in self.cleaned_data.items() if day and day > clock.today()]:
            self.add_error(name, _("This date has not come yet."))


@member_view("GET", "POST")
def record_mayors(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Record when each commune's mayor adopted its group's plan."""
    plan, user = views.get_managed_plan(request, slug)
    form = MayorsForm(form_pages.get_post_data(request), plan=plan)

    def save(data: dict[str, Any]) -> None:
        actions.record_mayors(plan=plan, user=user, dates={each: data[name] for name, each in form.communes.items()})

    return form_pages.form_page(
        request,
        form,
        save=save,
        success=_("Your changes are saved."),
        next_url=reverse("plans:law", args=[slug]),
        cancel_url=reverse("plans:law", args=[slug]),
        title=_("Dates of the mayors’ orders"),
        lede=plan.name,
    )


@member_view("GET", "POST")
def adopt_plan(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Show a whole plan, and adopt it. Posting `confirm` says instead that it is still right."""
    plan, user = views.get_managed_plan(request, slug)
    if "confirm" in request.POST:
        done = _("The plan is confirmed for a year.")
        is_done = form_pages.run_with_message(
            request, done, lambda: actions.confirm_plan(plan=plan, user=user, seen=get_seen(request))
        )
        return redirect("plans:plan" if is_done else "plans:adopt", slug)
    seen = changes.count_changes(plan, plan.created_at)
    adoption = changes.list_adoptions(plan).first()
    form = AdoptionForm(form_pages.get_post_data(request), initial={"seen": seen, "publishes_leaflet": not adoption})
    if not leaflet_queries.awaits_publication(plan.territory):
        del form.fields["publishes_leaflet"]
    return form_pages.form_page(
        request,
        form,
        save=lambda data: actions.adopt_plan(plan=plan, user=user, **data),
        success=_("The plan is adopted."),
        next_url=reverse("plans:documents", args=[slug]),
        template="plans/work/adopt.html",
        renderer=views.render_plan_page,
        get_context=lambda: _load_reading(plan, user),
        seen=seen,
        adoption=adoption and summary.format_adoption(adoption),
    )


def _load_reading(plan: Plan, reader: User) -> dict[str, Any]:
    whole_plan = content.load_plan_content(plan, is_staff=True)
    lifecycle_actions.log_contact_access(contacts=set(whole_plan.contacts), reader=reader)
    orders = (each.section for each in whole_plan.sections if ADOPTION_ORDER.search(str(each.section)))
    return {
        "plan": plan,
        "is_staff": True,
        "posts": whole_plan.command_posts,
        "sections": [(each.section, _join(parts.list_whole_parts(whole_plan, each))) for each in whole_plan.sections],
        "order": next(orders, None),
        "needs_mayors": approvals.needs_mayors(plan),
        "gaps": queries.list_gaps(plan),
    }


def _join(own: list[Part]) -> Part:
    return replace(own[0], blocks=[block for each in own for block in each.blocks])
