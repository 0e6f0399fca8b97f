"""The listings that a referent can confirm before they are archived."""

from functools import partial

from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _

from boucle.commons.moderation import rules
from boucle.commons.moderation.queries import unconfirmed
from boucle.commons.moderation.views import workspace
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.fields import IdField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import Principal

PAGE_SIZE = 50


class ConfirmForm(ButtonForm):
    listing = IdField()


@member_view("GET", "POST")
def list_to_confirm(request: MemberRequest) -> HttpResponse:
    """List the listings that are past their review date. POST confirms one."""
    rules.check_moderate(request.user)
    if request.method == "POST":
        listing = get_object_or_404(Contribution, pk=ConfirmForm.parse(request)["listing"])
        confirm = partial(lifecycle_actions.verify, contribution=listing, by=Principal(user=request.user))
        form_pages.run_with_message(request, _("“%(title)s” is confirmed.") % {"title": listing.title}, confirm)
        return redirect(request.get_full_path())
    workspace.set_page_context(request, request.user)
    due = unconfirmed.select_to_confirm(request.user).select_related("theme")
    page = Paginator(due, PAGE_SIZE).get_page(request.GET.get("page"))
    rows = [(each, unconfirmed.compute_archiving_day(each)) for each in page]
    return render(request, "moderation/to_confirm.html", {"page": page, "rows": rows})
