"""The set-up checklist, and the site's logo."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_safe

from boucle.foundation.accounts.views import administrator
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.attachments import IMAGE_CONTENT_TYPE
from boucle.foundation.server.actions.settings import save_settings
from boucle.foundation.server.models import StoredSetting
from boucle.foundation.server.queries import diagnostics, stored_settings
from boucle.foundation.territories.models import Territory
from boucle.site.setup import queries

YEAR_SECONDS = 365 * 24 * 60 * 60


@member_view("GET", "POST")
def checklist(request: MemberRequest) -> HttpResponse:
    """Show an administrator what is still to set up. POST postpones a step."""
    administrator.check_administrator(request)
    stored_settings.refresh()  # another process may have just saved
    found = queries.build_checklist(request.user)
    if request.method == "POST":
        keys = {step.key for step in found.steps} & set(request.POST.getlist("postpone"))
        save_settings(values={f"{queries.POSTPONED}{key}": "1" for key in keys})
        return redirect("site:setup")
    serves_france = Territory.objects.filter(is_open=True, country="FR").exists()
    context = {"checklist": found, "serves_france": serves_france, "time_zone": diagnostics.diagnose_time_zone()}
    return render(request, "site/setup/checklist.html", context)


@require_safe
@cache_control(public=True, max_age=YEAR_SECONDS, immutable=True)
def logo(request: HttpRequest, key: str) -> HttpResponse:
    """Serve the site's logo. Its URL changes with its content."""
    row = get_object_or_404(StoredSetting, name=stored_settings.LOGO, value=key)
    return HttpResponse(bytes(row.file or b""), content_type=IMAGE_CONTENT_TYPE)
