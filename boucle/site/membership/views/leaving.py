"""The pages on which a commune takes its archive, leaves its group's site, or cancels its departure."""

from typing import Any

from django.http import Http404, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.town.findings.queries import find_town_hall_fact
from boucle.before.town.records.queries import find_town_hall
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, downloads, formatting
from boucle.foundation.core.form_pages import form_page, run_with_message
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory
from boucle.site.membership import actions, exports, queries, rules
from boucle.site.membership.forms import LeaveForm


@member_view("GET")
def membership_detail(request: MemberRequest, slug: str) -> HttpResponse:
    """Offer a commune's own coordinators its archive, and to leave the site or to stay."""
    commune = _get_own_commune(request, slug)
    departure = queries.find_departure(commune)
    context = {
        "departure": departure,
        "is_late": departure is not None and departure.erase_on < clock.today(),
        "can_leave": commune.is_current_guest,
        "days": actions.ERASURE_DELAY.days,
    }
    return render(request, "site/membership/membership.html", context)


@member_view("POST")
def download_archive(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Download all of a commune's data as a ZIP file. This is logged."""
    commune = _get_own_commune(request, slug)
    actions.log_download(commune=commune, user=request.user)
    response = StreamingHttpResponse(exports.stream_archive(commune), content_type="application/zip")
    return downloads.as_file(response, f"{commune.slug}-{clock.today()}.zip")


@member_view("GET", "POST")
def leave_group(request: MemberRequest, slug: str) -> HttpResponse:
    """Leave the group's site, and say where residents should go."""
    commune = _get_own_commune(request, slug)
    back = reverse("site:membership", args=[slug])
    if not commune.is_current_guest:
        return redirect(back)

    def save(data: dict[str, Any]) -> None:
        del data["is_confirmed"]
        actions.leave_group(commune=commune, user=request.user, **data)

    day = formatting.format_date(clock.today() + actions.ERASURE_DELAY)
    return form_page(
        request,
        LeaveForm,
        form_options={"country": commune.country, "initial": {"phone": _find_phone(commune)}},
        save=save,
        next_url=back,
        cancel_url=back,
        template="site/membership/leave.html",
        title=_("Leave the site"),
        lede=_("Your public pages will show only these details. Personal data will be erased on %(day)s.")
        % {"day": day},
        obstacle=rules.find_obstacle(commune) if request.method != "POST" else "",
    )


@member_view("POST")
def cancel_departure(request: MemberRequest, slug: str) -> HttpResponse:
    """Cancel a commune's departure, before its erasure."""
    commune = _get_own_commune(request, slug)
    success = _("The departure is cancelled: your pages and alerts work again.")
    run_with_message(request, success, lambda: actions.cancel_departure(commune=commune, user=request.user))
    return redirect("site:membership", slug)


def _find_phone(commune: Territory) -> str:
    hall = find_town_hall(commune)
    return hall.public_phone if hall else find_town_hall_fact(commune, "phone")


def _get_own_commune(request: MemberRequest, slug: str) -> Territory:
    commune = layout.enter_territory(request, slug)
    accounts_rules.check_speak_for(request.user, commune.pk)
    if commune.level != Level.COMMUNE:
        raise Http404
    return commune
