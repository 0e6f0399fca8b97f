"""The list of the commune's costs."""

from django.core.paginator import Paginator
from django.forms import model_to_dict
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.after.recovery import exports
from boucle.after.recovery.actions import costs
from boucle.after.recovery.forms import CostForm
from boucle.after.recovery.models import Receipt
from boucle.after.recovery.queries import recoveries
from boucle.after.recovery.views import lookups, uploads
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.form_pages import form_page


@member_view("GET")
def cost_list(request: MemberRequest, number: int) -> HttpResponse:
    """List the commune's expenses, damage, requisitions and volunteers' hours."""
    recovery = lookups.get_recovery(request, number)
    page = Paginator(recoveries.select_costs(recovery), lookups.PAGE_SIZE).get_page(request.GET.get("page"))
    context = {"recovery": recovery, "page": page, "costs": recoveries.sum_costs(recovery)}
    return render(request, "recovery/costs.html", context)


@member_view("GET", "POST")
def edit_cost(request: MemberRequest, number: int, pk: int = 0) -> HttpResponse:
    """Add, correct or delete a cost."""
    recovery = lookups.get_recovery(request, number)
    back = reverse("recovery:costs", args=[number])
    cost = get_object_or_404(recovery.costs, pk=pk) if pk else None
    if cost and "delete" in request.POST:
        costs.delete_cost(cost=cost, user=request.user)
        return redirect(back)
    return form_page(
        request,
        CostForm,
        form_options={"initial": model_to_dict(cost) | {"key": cost.form_key} if cost else {}},
        save=lambda data: costs.save_cost(recovery=recovery, user=request.user, **data),
        success=_("Your changes are saved."),
        next_url=back,
        cancel_url=back,
        template="recovery/cost.html",
        title=cost or _("Add a cost"),
        cost=cost,
    )


@member_view("GET")
def receipt(request: MemberRequest, number: int, pk: int) -> HttpResponse:
    """Download a cost's receipt."""
    return uploads.send_upload(get_object_or_404(Receipt, cost__recovery=lookups.get_recovery(request, number), pk=pk))


@member_view("GET")
def export_costs(request: MemberRequest, number: int) -> HttpResponse:
    """Download the list of costs."""
    rows = recoveries.select_costs(lookups.get_recovery(request, number)).reverse()
    return uploads.send_spreadsheet("couts", exports.iter_cost_rows(rows))
