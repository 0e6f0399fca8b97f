"""The demo's own pages: one-click sign-in, and the gallery of components."""

from django.conf import settings
from django.contrib import auth
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt, csrf_protect
from django.views.decorators.http import require_POST, require_safe

from boucle.demo import roles, tour
from boucle.foundation.accounts.forms import ProfileForm
from boucle.foundation.core.shortcuts import or_404
from boucle.site.templatetags.components import TONES


@never_cache
@csrf_exempt  # checked below, so that outside the demo every request gets a 404
def try_role(request: HttpRequest, role: str) -> HttpResponse:
    """Sign in to the demo account of a role. The resident role has no account, so choosing it signs out."""
    if not settings.BOUCLE["DEMO"] or role not in roles.ROLES:
        raise Http404
    # The tour's banner is on cached pages, which cannot carry a token. Other sites cannot forge the Origin header.
    if request.headers.get("Origin") == f"{request.scheme}://{request.get_host()}":
        return _switch_role(request, role)
    return csrf_protect(_switch_role)(request, role)


@require_POST
def _switch_role(request: HttpRequest, role: str) -> HttpResponse:
    flood = or_404(roles.find_flood())
    member = roles.ROLES[role].member
    if member is None:
        auth.logout(request)
    else:
        auth.login(request, or_404(roles.find_account(member)))
    return redirect(tour.find_stop_url(request.POST.get("stop", ""), flood) or roles.build_landing_url(role, flood))


@require_safe
def component_gallery(request: HttpRequest) -> HttpResponse:
    """Show every shared component, in the demo only."""
    if not settings.BOUCLE["DEMO"]:
        raise Http404
    return render(request, "demo/components.html", {"tones": TONES, "form": ProfileForm({"phone": "12"})})
