"""Start a plan as a copy of a neighbouring town's plan."""

from typing import Any

from django import forms
from django.http import HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans import views
from boucle.before.plans.copying import actions, queries
from boucle.before.plans.forms import PlanForm
from boucle.before.plans.models import Plan
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.form_keys import FormKeyField


class CopyForm(forms.Form):
    source = forms.ChoiceField(label=gettext_lazy("Plan to copy"), widget=forms.RadioSelect)
    name = PlanForm.base_fields["name"]
    form_key = FormKeyField()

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
    place = views.get_coordinated_territory(request, slug)
    user = request.user
    sources = queries.list_copyable_plans(place)
    return form_pages.form_page(
        request,
        CopyForm,
        form_options={"sources": sources},
        template="site/form.html" if sources else "plans/work/nothing_to_copy.html",
        title=_("Copy a neighbour’s plan"),
        lede=_(
            "Its public sections become your private drafts, and credit their source. Its lists of places start"
            " empty, and the places recognised in its text become “[to complete]”."
        ),
        submit_label=_("Copy the plan"),
        cancel_url=reverse("plans:new", args=[place.slug]),
        guards_enter=True,
        save=lambda data: actions.copy_plan(territory=place, user=user, **data),
        success=_("The plan is copied as private drafts. Reread each one: some of the neighbour’s places may remain."),
        next_url=lambda plan: reverse("plans:plan", args=[plan.slug]),
    )
