"""The page about automatic calls, and Twilio's webhook."""

from typing import Any
from uuid import UUID

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.territories.models import Territory
from boucle.foundation.voice import backends, queries
from boucle.foundation.voice.actions import calls
from boucle.foundation.voice.backends import twilio
from boucle.foundation.voice.backends.base import Event
from boucle.foundation.voice.enums import NO, YES, Purpose
from boucle.foundation.voice.forms import TestCallForm
from boucle.foundation.voice.models import Call


@csrf_exempt  # the signature authenticates
@never_cache
@require_POST
def receive_webhook(request: HttpRequest, uid: UUID, step: str) -> HttpResponse:
    """Give Twilio a call's text, or take its key or its status; 403 unless the request is signed."""
    url = settings.ORIGIN.rstrip("/") + request.get_full_path()
    signature = request.headers.get("X-Twilio-Signature", "")
    is_signed = twilio.is_signed(url, list(request.POST.lists()), signature, backends.build_config().key)
    if not (is_signed and backends.get_backend_name() == "twilio"):
        return HttpResponse(status=403)
    call = Call.objects.filter(uid=uid).first()
    has_more_to_say = call is not None and _record_step(call, step, request)
    content = twilio.write_message(call) if call and has_more_to_say else twilio.write_hang_up()
    return HttpResponse(content, content_type="text/xml; charset=utf-8")


def _record_step(call: Call, step: str, request: HttpRequest) -> bool:
    """Return whether to say the text: once the phone is picked up, and again after a key that means nothing."""
    if step == "status":
        calls.record_event(twilio.read_status(call, request.POST.get("CallStatus", "")))
        return False
    key = request.POST.get("Digits", "")
    calls.record_event(Event(call.uid, key=key))
    return key not in (YES, NO) and call.ended_at is None and not calls.is_outdated(call)


@member_view("GET", "POST")
def calling_status(request: MemberRequest) -> HttpResponse:
    """Show the state of automatic calls; POST makes a test call."""
    user = request.user
    coordinated = accounts_queries.list_coordinated_territories(user).first()
    territory = or_404(coordinated or Territory.objects.open().first())
    data = form_pages.get_post_data(request) if queries.has_provider() else None
    form = TestCallForm(data, territory=territory, initial={"number": user.phone})
    text = _("%(place)s. This is a test of automatic calls. If you can hear it, press 1.") % {"place": territory.name}
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: calls.queue_call(form.build_draft(text, get_language_code(), user.pk)),
        next_url=reverse("voice:status"),
        template="voice/status.html",
        get_context=lambda: _describe_calling(user.pk),
    )


def _describe_calling(user_id: int) -> dict[str, Any]:
    return {
        "has_provider": queries.has_provider(),
        "problem": queries.find_problem(),
        "failed": queries.find_failed_call(),
        "last_test": Call.objects.filter(purpose=Purpose.TEST, reference=user_id).last(),
        "today_count": queries.count_today(),
        "daily_limit": queries.get_daily_limit(),
        "ringing_count": queries.select_ringing().count(),
        "line_count": queries.get_line_count(),
    }
