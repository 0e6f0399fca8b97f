"""The standby laptop's control pages, shown only in its own browser, and sign-in by QR code."""

from datetime import datetime, timedelta
from functools import wraps
from typing import Any

from django import forms
from django.contrib import auth, messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import View
from boucle.foundation.core import clock, form_pages, tokens
from boucle.foundation.core.params import get_post_int, parse_int
from boucle.foundation.documents.engine import render_qr_svg
from boucle.foundation.server.actions.settings import save_settings
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.enums import Status
from boucle.foundation.sms.models import OutgoingSms
from boucle.site.setup.forms import SmsForm
from boucle.standby.laptop import network, rules, state
from boucle.standby.laptop.actions import late_items, modes, sync
from boucle.standby.models import StandbyError
from boucle.standby.pairing.queries import MAX_COPY_AGE

LINK_LIFETIME = timedelta(minutes=15)
CLOCK_TOLERANCE = timedelta(minutes=5)


class PairingForm(forms.Form):
    site = forms.CharField(label=gettext_lazy("Site URL"), max_length=200)
    code = forms.CharField(label=gettext_lazy("Pairing code"), max_length=40)


def _require_own_screen(view: View) -> View:
    @wraps(view)
    def checked(request: HttpRequest) -> Any:
        if not state.is_laptop():
            raise Http404
        if not rules.is_own_screen(request):
            return render(request, "standby/unavailable.html", {"reason": "screen"}, status=403)
        return view(request)

    return require_http_methods(["GET", "HEAD", "POST"])(checked)


@sensitive_post_parameters()
@_require_own_screen
def screen(request: HttpRequest) -> HttpResponse:
    """On the laptop: show its state, and pair, take over, sign people in or hand back."""
    action = request.POST.get("action", "")
    form = PairingForm(request.POST if action == "pair" else None, initial={"site": state.load().site})
    if action and (action != "pair" or form.is_valid()):
        try:
            return _run_action(request, action, form) or redirect("standby:laptop")
        except StandbyError as error:
            if action == "pair":
                form.add_error(None, str(error))
            elif str(error) != state.load().error:  # the page already shows the saved error
                messages.error(request, str(error))
            if action != "pair":
                return redirect("standby:laptop")
    context = {"form": form, **_build_laptop_context(request, state.load())}
    return render(request, "standby/laptop.html", context, status=422 if form.errors else 200)


def _run_action(request: HttpRequest, action: str, form: PairingForm) -> HttpResponse | None:
    match action:
        case "pair":
            sync.pair(**form.cleaned_data)
        case "take_over":
            modes.take_over()
            _connect_gateway(request)
        case "accept_restore":
            sync.accept_restore()
        case "hand_back" | "refill":
            if action == "refill":
                modes.take_over()
            modes.start_hand_back()
            modes.write_journal()
            sync.synchronize()
        case "synchronize":
            sync.synchronize()
        case "resume":
            modes.resume()
        case "download":
            name = f"boucle-{timezone.localtime(clock.now()):%Y-%m-%d-%H%M}.journal"
            headers = {"Content-Disposition": f'attachment; filename="{name}"'}
            return HttpResponse(
                modes.build_hand_back_file(modes.write_journal()), "application/octet-stream", headers=headers
            )
        case "sign_in":
            with state.hold_mode() as current:
                member = _list_members().filter(pk=get_post_int(request, "member")).first()
                return _sign_in(request, member) if member and current.mode == state.Mode.ACTIVE else None
    return None


def _build_laptop_context(request: HttpRequest, current: state.State) -> dict[str, Any]:
    site = current.copy if current.mode == state.Mode.STANDBY else current.base
    copied_at = datetime.fromisoformat(site["copied_at"]) if site else None
    context = {
        "laptop": {
            name: getattr(current, name) for name in ("mode", "site", "outcome", "error", "is_linked", "is_site_behind")
        },
        "copied_at": copied_at,
        "now": clock.now(),
        "is_stale": copied_at and clock.now() - copied_at > MAX_COPY_AGE,
        "is_clock_behind": copied_at and copied_at - clock.now() > CLOCK_TOLERANCE,
        "is_received": current.acknowledged == current.number,
        "late_count": len(late_items.list_markers()),
        "has_gateway": sms_queries.has_gateway(),
    }
    return context | _build_active_context(request, current) if current.mode == state.Mode.ACTIVE else context


def _build_active_context(request: HttpRequest, current: state.State) -> dict[str, Any]:
    with state.hold_mode():
        modes.save_origin(current)
        member = _list_members().filter(pk=parse_int(request.GET.get("member"), 0)).first()
        path = reverse("standby:sign_in", args=[_build_signer(member).sign(member.pk)]) if member else "/"
    return {
        "members": _list_members(),
        "member": member,
        "links": [(origin + path, render_qr_svg(origin + path)) for origin in network.list_origins(current)],
        "queued_sms": OutgoingSms.objects.filter(status=Status.QUEUED).count(),
    }


def _list_members() -> Any:
    return User.objects.filter(is_active=True, scopes__isnull=False).distinct().order_by("name", "email")


def _build_signer(user: User) -> tokens.TokenSigner:
    """Return the signer of a member's sign-in link. The salt includes `last_login`, so each link works only once."""
    return tokens.TokenSigner(f"boucle.standby {state.load().takeover} {user.last_login}", LINK_LIFETIME)


@require_http_methods(["GET", "HEAD", "POST"])
def sign_in(request: HttpRequest, secret: str) -> HttpResponse:
    """On the laptop: sign a member in with the link of a QR code."""
    if not state.is_laptop():
        raise Http404
    member = _list_members().filter(pk=parse_int(secret.partition(":")[0], 0)).first()
    if member is None or not _build_signer(member).unsign(secret):
        context = {"reason": "sign_in", "is_expired": True, "is_own_screen": rules.is_own_screen(request)}
        return render(request, "standby/unavailable.html", context, status=410)
    if request.method == "POST":  # not on GET, because a QR scanner's preview would use up the link
        return _sign_in(request, member)
    return render(request, "standby/sign_in.html", {"member": member})


def _sign_in(request: HttpRequest, member: User) -> HttpResponse:
    auth.login(request, member)
    return redirect("crisis:rooms")


@sensitive_post_parameters()
@_require_own_screen
def sms_settings(request: HttpRequest) -> HttpResponse:
    """On the laptop: set its own SMS gateway."""
    form = SmsForm(request.POST or None)

    def save(_data: dict[str, Any]) -> None:
        save_settings(values=form.get_values())
        messages.success(request, _("The settings are saved."))
        _connect_gateway(request)

    return form_pages.form_page(
        request, form, save=save, next_url=reverse("standby:laptop"), template="standby/laptop_sms.html"
    )


def _connect_gateway(request: HttpRequest) -> None:
    with state.hold_mode() as current:
        if current.mode == state.Mode.ACTIVE and (reason := modes.connect_gateway()):
            message = _("The gateway will not report deliveries or replies: %(reason)s.")
            messages.warning(request, message % {"reason": reason})
