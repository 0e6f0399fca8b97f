"""Subscription views and the demo mailbox."""

from typing import Any

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.core import form_pages, page_cache
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions, queries
from boucle.foundation.messages.enums import MAX_REQUESTS_PER_HOUR, Frequency
from boucle.foundation.messages.forms import SubscriptionForm
from boucle.foundation.messages.models import MailboxMail, Subscription
from boucle.foundation.situations.views import layout

MAX_LISTED_EMAILS = 100

METHODS = ["GET", "HEAD", "POST"]


@require_safe
def mailbox_list(request: HttpRequest) -> HttpResponse:
    """List the demo's emails, newest first; 404 outside the demo."""
    _check_demo()
    mails = MailboxMail.objects.defer("text", "html")[:MAX_LISTED_EMAILS]
    return render(request, "messages/mailbox.html", {"mails": mails})


@require_safe
def mailbox_detail(request: HttpRequest, number: int) -> HttpResponse:
    """Show one of the demo's emails."""
    _check_demo()
    return render(request, "messages/mailbox_mail.html", {"mail": get_object_or_404(MailboxMail, pk=number)})


def _check_demo() -> None:
    if not settings.BOUCLE["DEMO"]:
        raise Http404


@require_http_methods(METHODS)
def subscribe(request: HttpRequest, slug: str) -> HttpResponse:
    """Subscribe by email; the response does not reveal whether the address is already known."""
    territory = layout.enter_territory(request, slug)
    data = form_pages.get_post_data(request)
    form = SubscriptionForm(data, territory=territory, initial={"theme": request.GET.get("theme", "")[:40]})

    def save(data: dict[str, Any]) -> None:
        if not guard_actions.allow_request(request, scope="subscribe", limit=MAX_REQUESTS_PER_HOUR):
            raise NotAllowedError(_("Too many requests came from your network this hour. Try again later."))
        if not data["website"]:
            _submit_subscription(form)

    response = form_pages.form_page(
        request,
        form,
        save=save,
        next_url=reverse("messages:subscription_pending", args=[slug]),
        template="messages/subscribe.html",
    )
    return page_cache.mark_private(response)


def _submit_subscription(form: SubscriptionForm) -> None:
    data = form.cleaned_data
    actions.subscribe(
        email=data["email"],
        territory=data["commune"],
        theme=data["theme"],
        rhythm=Frequency(data["rhythm"]),
        language=get_language_code(),
    )


@require_safe
def subscription_pending(request: HttpRequest, slug: str) -> HttpResponse:
    """Ask the visitor to check their mailbox for the confirmation link."""
    territory = layout.get_served_territory_or_404(slug)
    layout.set_page_context(request, territory, None)
    return render(request, "messages/asked.html")


@require_http_methods(METHODS)
def confirm_subscription(request: HttpRequest, token: str) -> HttpResponse:
    """Confirm a subscription. It takes a POST, because mail scanners follow links."""
    subscription = queries.find_by_confirm_token(token)
    if subscription is None:
        return page_cache.mark_private(render(request, "messages/expired.html", status=404))
    if request.method == "POST":
        subscription = actions.confirm_subscription(subscription=subscription)
        return page_cache.mark_private(render(request, "messages/confirmed.html", _build_context(subscription)))
    return page_cache.mark_private(render(request, "messages/confirm.html", _build_context(subscription)))


@csrf_exempt  # RFC 8058: mail clients post without cookies; the signed URL authenticates
@require_http_methods(METHODS)
def unsubscribe(request: HttpRequest, token: str) -> HttpResponse:
    """Unsubscribe, by button or the mail client's one-click request; idempotent."""
    if not queries.is_unsubscribe_token(token):
        raise Http404
    subscription = queries.find_by_unsubscribe_token(token)
    if subscription is not None:
        if request.method != "POST":
            return page_cache.mark_private(render(request, "messages/leave.html", _build_context(subscription)))
        actions.unsubscribe(subscription=subscription)
    return page_cache.mark_private(render(request, "messages/left.html"))


def _build_context(subscription: Subscription) -> dict[str, object]:
    return {"subscription": subscription, "what": queries.format_subscription(subscription)}
