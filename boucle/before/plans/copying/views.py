"""Start a plan as a copy of a neighbouring town's plan."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans import views
from boucle.before.plans.copying import actions, queries
from boucle.before.plans.forms import PlanForm
from boucle.before.plans.models import Plan
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.lifecycle.views import form_actions


class CopyForm(forms.Form):
    source = forms.ChoiceField(label=gettext_lazy("Plan to copy"), widget=forms.RadioSelect)
    name = PlanForm.base_fields["name"]
    form_key = PlanForm.base_fields["form_key"]

    def __init__(self, *args: Any, sources: list[Plan], **options: Any) -> None:
        super().__init__(*args, **options)
        self.sources = {plan.slug: plan for plan in sources}
        field = self.fields["source"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = [(plan.slug, f"{plan.name} ({plan.territory.name})") for plan in sources]

    def clean_source(self) -> Plan:
        return self.sources[self.cleaned_data["source"]]


@member_view("GET", "POST")
def copy_plan(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Copy the public parts of another territory's plan into a new, private plan."""
    place, user = views.get_coordinated_territory(request, slug), request.user
    form = CopyForm(form_actions.get_post_data(request), sources=queries.list_copyable_plans(place))
    created: list[Plan] = []
    if form_actions.run_form_action(
        form, lambda: created.append(actions.copy_plan(territory=place, user=user, **form.cleaned_data))
    ):
        message = _("The plan is copied as private drafts. Reread each one: some of the neighbour’s places may remain.")
        messages.success(request, message)
        return redirect("plans:plan", created[0].slug)
    page = views.FormPage(
        title=_("Copy a neighbour’s plan"),
        lede=_(
            "Its public sections become your private drafts, and credit their source. Its lists of places start"
            " empty, and the places recognised in its text become “[to complete]”."
        ),
        button=_("Copy the plan"),
        back=reverse("plans:new", args=[place.slug]),
    )
    template = "form" if form.sources else "nothing_to_copy"
    return views.render_form(request, form, page, {"place": place}, template)
