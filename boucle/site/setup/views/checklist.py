"""The set-up checklist."""

from django.http import HttpResponse
from django.shortcuts import redirect, render

from boucle.foundation.accounts.views import administrator
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.server.actions.settings import save_settings
from boucle.foundation.server.queries import diagnostics, stored_settings
from boucle.foundation.territories.models import Territory
from boucle.site.setup import queries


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
