"""The staff's page of a territory's subscribers."""

from functools import partial

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _

from boucle.commons.imports.views import Undo, import_page
from boucle.during.crisis.alerts.subscribers import queries
from boucle.during.crisis.alerts.subscribers.actions import importer, subscriptions
from boucle.during.crisis.alerts.subscribers.forms import EnrolForm, ImportForm
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.crisis.views import staff_view
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import form_pages, text
from boucle.foundation.core.params import get_post_int
from boucle.foundation.situations.views import layout
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.territories.models import Territory

PAGE_SIZE = 50


@staff_view("GET", "POST")
def subscriber_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Count a territory's alert subscribers; search, enrol, import or remove them."""
    territory = get_object_or_404(Territory, slug=slug)
    user = current_user.get_member(request)
    for right in (Right.SEE, Right.DECIDE):
        accounts_rules.check_right(user, right, territory_id=territory.pk, theme_id=None)
    layout.set_page_context(request, territory, None)
    action = request.POST.get("do")
    subscribers = queries.select_subscribers(territory)
    if action == "remove":
        subscriptions.unsubscribe(subscribers.filter(pk=get_post_int(request, "subscriber")))
        messages.success(request, _("This subscription is deleted."))
        return redirect("crisis:subscribers", slug)
    form = EnrolForm(request.POST if action == "enrol" else None, territory=territory)
    if form_pages.run_form_action(form, lambda: _enrol(request, form, user)):
        return redirect("crisis:subscribers", slug)
    if action != "import" and "undo" not in request.POST:
        return _render_list(request, territory, form, ImportForm())
    people = importer.SubscriberImporter(territory, user)
    return import_page(
        request,
        people,
        back_url=request.path,
        form=ImportForm,
        undo=Undo(AlertSubscriber, people.remove, lambda each: each.name or each.destination),
        map_territory=territory,
        upload_page=partial(_render_list, request, territory, form),
        context={"title": _("Import a list"), "back_label": _("Alert subscribers")},
    )


def _render_list(request: HttpRequest, territory: Territory, form: EnrolForm, import_form: ImportForm) -> HttpResponse:
    # Searched by POST, since names and numbers must stay out of URLs.
    search = text.clean_line(request.POST.get("search", ""))[:100]
    counts, opted_out = queries.count_reachable(queries.select_subscribers(territory))
    context = {
        "import_form": import_form,
        "place": territory,
        "form": form,
        "counts": [(channel.label, counts.get(channel, 0)) for channel in AlertChannel],
        "opted_out": opted_out,
        "has_gateway": sms_queries.has_gateway(),
        "search": search,
        "rows": queries.annotate_opt_outs(queries.select_subscribers(territory, search))
        .select_related("territory")
        .order_by("-pk")[:PAGE_SIZE],
    }
    status = form_pages.STATUS_INVALID if form.errors or import_form.errors else 200
    return render(request, "crisis/subscribers/list.html", context, status=status)


def _enrol(request: HttpRequest, form: EnrolForm, user: User) -> None:
    details = form.get_details()
    is_new = subscriptions.enrol(details, user=user)
    messages.success(request, _("This person is enrolled.") if is_new else _("This person was already enrolled."))
    if sms_queries.has_opted_out(details.destination):
        messages.warning(request, _("This number replied STOP: it gets no SMS until its owner signs up again."))
