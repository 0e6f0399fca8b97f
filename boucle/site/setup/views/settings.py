"""The pages of site-wide settings."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.http.request import split_domain_port
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.administrator import administrator_required
from boucle.foundation.core import form_pages
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages import queries as messages_queries
from boucle.foundation.server.actions import mail_check
from boucle.foundation.server.actions.settings import save_logo, save_settings
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.server.queries.mail_server import MailServerError, get_password_warning
from boucle.foundation.server.views import TEST_EMAIL_TIMEOUT_SECONDS
from boucle.foundation.sms import backends
from boucle.foundation.sms.actions import outcome, receive, rehearse
from boucle.foundation.sms.backends.base import GatewayError
from boucle.site.setup import forms, queries

SMS_COST_FIELDS = {"sms_daily_limit", "sms_daily_budget", "sms_price"}


def _confirm_saved(request: HttpRequest, form: forms.SettingsForm) -> str:
    messages.success(request, _("The settings are saved."))
    return "site:setup"


def _save_logo(request: HttpRequest, form: forms.SettingsForm) -> str:
    if form.cleaned_data["logo"]:
        save_logo(logo=form.cleaned_data["logo"])
    return _confirm_saved(request, form)


def _keep_current_host(request: HttpRequest, form: forms.SettingsForm) -> str:
    """Keep accepting the host in use, so that a mistyped URL does not lock the administrator out."""
    save_settings(values={stored_settings.HOSTS: split_domain_port(request.META.get("HTTP_HOST", ""))[0]})
    return _confirm_saved(request, form)


def _test_email(request: HttpRequest, form: forms.SettingsForm) -> str:
    try:
        to = current_user.get_member(request).email
        result = mail_check.send_test_email(to=to, timeout=TEST_EMAIL_TIMEOUT_SECONDS)
    except MailServerError as error:
        save_settings(values={queries.EMAIL_TESTED: ""})
        reason = form.replace_variables_with_labels(f"{error.what}. {error.remedy}")
        messages.error(request, _("The settings are saved, but the test failed. %(reason)s") % {"reason": reason})
        return request.path
    save_settings(values={queries.EMAIL_TESTED: "1"})
    messages_actions.retry_emails(messages_queries.list_failed_emails())
    messages.success(request, result)
    if warning := get_password_warning():
        messages.warning(request, form.replace_variables_with_labels(warning))
    return "site:setup"


def _connect_gateway(request: HttpRequest, form: forms.SettingsForm) -> str:
    """Resume sending SMS and register our webhook with the gateway. Return the name of the page to show next."""
    if not backends.get_backend_name():
        return _confirm_saved(request, form)
    outcome.resume_sending()
    if not set(form.changed_data) <= SMS_COST_FIELDS:
        rehearse.forget_gateway()
    try:
        receive.register_webhook()
    except GatewayError as error:
        message = _("The gateway will not report deliveries or replies: %(reason)s.")
        messages.warning(request, message % {"reason": form.replace_variables_with_labels(str(error))})
    messages.success(request, _("The settings are saved. Now send a test SMS."))
    return "sms:status"


@dataclass(frozen=True)
class Page:
    title: Any  # lazy
    form_class: type[forms.SettingsForm]
    after_save: Callable[[HttpRequest, forms.SettingsForm], str] = _confirm_saved  # returns where to go next
    button: Any = gettext_lazy("Save")  # noqa: RUF009  # immutable


PAGES = {
    "identity": Page(gettext_lazy("Name and logo"), forms.IdentityForm, _save_logo),
    "origin": Page(gettext_lazy("Public URL"), forms.OriginForm, _keep_current_host),
    "legal": Page(gettext_lazy("Legal notice"), forms.LegalForm),
    "email": Page(gettext_lazy("Email"), forms.EmailForm, _test_email, gettext_lazy("Save and send me a test")),
    "sms": Page(gettext_lazy("SMS"), forms.SmsForm, _connect_gateway),
    "ecowatt": Page("Ecowatt", forms.EcowattForm),
    "photos": Page(gettext_lazy("Aerial photos"), forms.PhotosForm),
}


@require_http_methods(["GET", "HEAD", "POST"])
@sensitive_post_parameters()
@administrator_required
def edit_settings(request: HttpRequest, key: str) -> HttpResponse:
    """Edit one group of site-wide settings."""
    page = or_404(PAGES.get(key))
    form = page.form_class(form_pages.get_post_data(request), request.FILES or None)
    is_generic = key == "sms" and backends.get_backend_name() in ("generic", "kannel")
    return form_pages.form_page(
        request,
        form,
        save=lambda data: save_settings(values=form.get_values()),
        next_url=lambda _saved: redirect(page.after_save(request, form)),
        template="site/setup/settings.html",
        title=page.title,
        submit_label=page.button,
        cancel_url=reverse("site:setup"),
        webhook=backends.build_webhook_url() if is_generic else "",
        is_sms=key == "sms",
    )
