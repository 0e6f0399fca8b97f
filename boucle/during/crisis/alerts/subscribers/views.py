"""Pages about alert subscribers."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods

from boucle.commons.imports.views import Undo, import_page
from boucle.during.crisis.alerts.subscribers import queries, web_push
from boucle.during.crisis.alerts.subscribers.actions import importer, subscriptions
from boucle.during.crisis.alerts.subscribers.forms import CodeForm, EnrolForm, ImportForm, SignUpForm
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.crisis.views import get_watched_territory, staff_view
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import form_pages, phones, restores, text
from boucle.foundation.core.languages import get_country
from boucle.foundation.core.params import get_post_int
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.views import layout
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.enums import ErrorType, Status
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.models import Territory
from boucle.foundation.voice import backends as voice_backends
from boucle.foundation.voice.enums import Outcome, Purpose
from boucle.foundation.voice.models import Call

FORM_METHODS = ["GET", "HEAD", "POST"]
MAX_SIGN_UPS_AN_HOUR = 200  # from one network: a shelter's Wi-Fi serves hundreds of people

PAGE_SIZE = 50


def _is_sms_blocked(territory_id: int) -> bool:
    return sms_queries.has_gateway() and sms_queries.get_blocking_error(territory_id) not in (None, ErrorType.RATE)


def _describe_caller() -> dict[str, str]:
    """Residents are told the number, because the ranges that a machine may show are also those of sales calls."""
    number = voice_backends.build_config().number if voice_backends.get_backend_name() else ""
    return {"caller_number": phones.format_for_display(number, get_country().code)}


@never_cache
@require_http_methods(FORM_METHODS)
def sign_up(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Sign up for alerts by SMS, email or push notification."""
    territory = get_watched_territory(slug)
    layout.set_page_territory(request, territory)
    form = SignUpForm(form_pages.get_post_data(request), territory=territory)

    def save(_data: dict[str, Any]) -> AlertSubscriber:
        if not guard_actions.allow_request(request, scope="alerts", limit=MAX_SIGN_UPS_AN_HOUR):
            raise NotAllowedError(_("Too many requests came from your network this hour. Try again later."))
        return subscriptions.sign_up(form.get_details())

    def finish(subscriber: AlertSubscriber) -> HttpResponse:
        if subscriber.confirmed_at:
            return redirect(queries.build_manage_path(subscriber.pk))
        return redirect("crisis:confirm_subscription", queries.PENDING_SIGNER.sign(subscriber.pk))

    return form_pages.form_page(
        request,
        form,
        save=save,
        next_url=finish,
        template="crisis/subscribers/sign_up.html",
        get_context=lambda: {
            "place": territory,
            "push_key": web_push.get_public_key(),
            "is_sms_blocked": _is_sms_blocked(territory.pk),
            **_describe_caller(),
        },
    )


@never_cache
@require_http_methods(FORM_METHODS)
def confirm_subscription(request: HttpRequest, token: str) -> HttpResponseBase:
    """Ask for the code that was sent, and show whether it could be sent."""
    subscriber = queries.find_subscriber(queries.PENDING_SIGNER, token)
    if subscriber is None:
        return render(request, "messages/expired.html", status=404)
    layout.set_page_territory(request, subscriber.territory)
    form = CodeForm(form_pages.get_post_data(request), initial={"code": request.GET.get("code", "")[:6]})

    def get_context() -> dict[str, Any]:
        key = f"alert-code:{subscriber.pk}"
        sms = OutgoingSms.objects.filter(batch=key).first()
        email = OutgoingEmail.objects.filter(dedupe=key).first()
        is_held = sms and sms.status == Status.QUEUED and _is_sms_blocked(subscriber.territory_id)
        has_failed = is_held or (sms and sms.needs_call) or (email and email.delivery_state == "failed")
        call = Call.objects.filter(purpose=Purpose.CODE, reference=subscriber.pk).last()
        is_missed = call is not None and call.outcome not in ("", Outcome.ANSWERED)
        return {"subscriber": subscriber, "has_failed": has_failed or is_missed, **_describe_caller()}

    return form_pages.form_page(
        request,
        form,
        save=lambda data: subscriptions.confirm_code(subscriber=subscriber, code=data["code"]),
        next_url=lambda _saved: queries.build_manage_path(subscriber.pk),
        template="crisis/subscribers/confirm.html",
        get_context=get_context,
    )


@csrf_exempt  # RFC 8058: mail clients post without cookies; the signed URL authenticates
@never_cache
@require_http_methods(FORM_METHODS)
def subscription_detail(request: HttpRequest, token: str) -> HttpResponseBase:
    """Show a subscription to its owner; POST ends it, or with `remove` drops one of its other addresses."""
    if not queries.MANAGE_SIGNER.unsign(token):
        raise Http404
    subscriber = queries.find_by_link(token)
    if subscriber is None and request.method != "POST" and restores.get_lost_period():
        raise Http404  # its owner may never have unsubscribed
    if subscriber is not None:
        layout.set_page_territory(request, subscriber.territory)
        if "remove" in request.POST:
            for other in queries.select_other_addresses(subscriber).filter(pk=get_post_int(request, "remove")):
                subscriptions.replace_subscriber(other, by=subscriber)
            return redirect(request.path)
        if request.method == "POST":
            subscriptions.unsubscribe(
                AlertSubscriber.objects.filter(territory=subscriber.territory_id, destination=subscriber.destination)
            )
            subscriber = None
    context = {
        "subscriber": subscriber,
        "others": queries.select_other_addresses(subscriber) if subscriber else (),
        "has_opted_out": subscriber and sms_queries.has_opted_out(subscriber.destination),
    }
    return render(request, "crisis/subscribers/subscription.html", context)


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
    if action != "import" and "undo" not in request.POST:
        return form_pages.form_page(
            request,
            form,
            save=lambda _data: _enrol(request, form, user),
            next_url=request.path,
            render_form=lambda: _render_list(request, territory, form, ImportForm()),
        )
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
    found = queries.annotate_opt_outs(queries.select_subscribers(territory, search)).select_related("territory")
    rows = list(found.order_by("-pk")[: PAGE_SIZE + 1])
    context = {
        "import_form": import_form,
        "place": territory,
        "form": form,
        "counts": [(channel.label, counts.get(channel, 0)) for channel in AlertChannel],
        "opted_out": opted_out,
        "has_gateway": sms_queries.has_gateway(),
        "search": search,
        "rows": rows[:PAGE_SIZE],
        "has_more": len(rows) > PAGE_SIZE,
    }
    status = form_pages.STATUS_INVALID if form.errors or import_form.errors else 200
    return render(request, "crisis/subscribers/list.html", context, status=status)


def _enrol(request: HttpRequest, form: EnrolForm, user: User) -> None:
    details = form.get_details()
    is_new = subscriptions.enrol(details, user=user)
    messages.success(request, _("This person is enrolled.") if is_new else _("This person was already enrolled."))
    if sms_queries.has_opted_out(details.destination):
        messages.warning(request, _("This number replied STOP: it gets no SMS until its owner signs up again."))
