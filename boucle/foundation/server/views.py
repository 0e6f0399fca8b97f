"""Health check, Prometheus metrics and the coordinators' status page. No personal data."""

import secrets

from django.conf import settings
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db import DatabaseError
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.shortcuts import clean_next_url
from boucle.foundation.server import rules
from boucle.foundation.server.actions import mail_check
from boucle.foundation.server.actions.restores import confirm_restore
from boucle.foundation.server.backups import state
from boucle.foundation.server.queries import capacity, diagnostics, mail_server, outages
from boucle.foundation.server.queries import health as server_health

TEST_EMAIL_TIMEOUT_SECONDS = 8


@require_safe
@never_cache
def health(request: HttpRequest) -> HttpResponse:
    """Report health as JSON: 200, or 503 if the database is down. `status` is "ok" only if a worker is alive."""
    try:
        return JsonResponse(server_health.get_health())
    except DatabaseError:
        return JsonResponse({"status": "no database"}, status=503)


@require_safe
@never_cache
def ready(request: HttpRequest) -> HttpResponse:
    """Tell an uptime monitor whether the site can save data and send messages: 200, or 503 with the problems."""
    try:
        problems = outages.detect_outage().codes
        if state.find_problem():
            problems.append("no backup")
    except DatabaseError:
        problems = ["no database"]
    return JsonResponse({"ready": not problems, "problems": problems}, status=503 if problems else 200)


@require_safe
@never_cache
def metrics(request: HttpRequest) -> HttpResponse:
    """Expose Prometheus metrics if BOUCLE_METRICS is on, requiring BOUCLE_METRICS_TOKEN if it is set."""
    if not settings.BOUCLE["METRICS"]:
        raise Http404
    token = str(settings.BOUCLE["METRICS_TOKEN"])
    given = request.headers.get("Authorization", "").removeprefix("Bearer ")
    if token and not secrets.compare_digest(given.encode(), token.encode()):
        return HttpResponse("A token is needed.", status=401, content_type="text/plain")
    return HttpResponse(server_health.render_metrics(), content_type="text/plain; version=0.0.4; charset=utf-8")


@member_view("GET", "POST")
def status_page(request: MemberRequest) -> HttpResponse:
    """Show the findings of `boucle doctor` and what the server holds; POST sends the user a test email."""
    user = request.user
    if "restore_checked" in request.POST:
        return _confirm_restore(request)
    if request.method == "POST":
        try:
            messages.success(request, mail_check.send_test_email(to=user.email, timeout=TEST_EMAIL_TIMEOUT_SECONDS))
        except mail_server.MailServerError as error:
            messages.error(request, f"{error.what}. {error.remedy}")
        return redirect("server:state")
    findings = list(diagnostics.run_diagnostics())
    context = {
        "issues": [finding for level in ("problem", "advice") for finding in findings if finding.level == level],
        "fine": [finding for finding in findings if finding.level == "ok"],
        "estimate": capacity.estimate(),
    }
    return render(request, "server/state.html", context)


def _confirm_restore(request: MemberRequest) -> HttpResponse:
    if not rules.can_confirm_restore(request.user):
        raise PermissionDenied(_("Then ask the site’s administrator to confirm it."))
    confirm_restore()
    return redirect(clean_next_url(request, request.POST.get("next", ""), reverse("moderation:queue")))
