"""The pages on which a commune joins its group, sets its profile and leaves."""

from typing import Any

from django.conf import settings
from django.forms.models import model_to_dict
from django.http import Http404, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.town.findings.queries import find_town_hall_fact
from boucle.before.town.records.queries import find_town_hall
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, downloads, formatting
from boucle.foundation.core.form_pages import form_page, run_with_message
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import profiles
from boucle.site.membership import actions, exports, queries, rules
from boucle.site.membership.forms import InviteCommuneForm, LeaveForm, ProfileForm


@member_view("GET", "POST")
def invite_commune(request: MemberRequest, slug: str) -> HttpResponse:
    """Invite a commune that has no coordinator, and show what became of its invitation."""
    commune = layout.get_served_territory_or_404(slug)
    if commune.level != Level.COMMUNE:
        raise Http404
    accounts_rules.check_invite_commune(request.user, commune)
    layout.set_page_territory(request, territories_queries.find_group(commune))
    has_joined = accounts_queries.has_own_coordinator(commune.pk)
    invitations = [] if has_joined else list(accounts_queries.select_coordinator_invitations(commune))
    return form_page(
        request,
        InviteCommuneForm,
        form_options={
            "initial": {"email": invitations[0].email if invitations else find_town_hall_fact(commune, "email")}
        },
        save=lambda data: accounts_actions.invite_commune(by=request.user, commune=commune, email=data["email"]),
        next_url=request.path,
        template="site/membership/invite.html",
        title=_("Invite %(commune)s") % {"commune": commune.name},
        lede=_("A new invitation cancels the previous one.") if invitations else "",
        submit_label=_("Send the invitation"),
        has_joined=has_joined,
        invitations=[each for each in invitations if each.expires_at > clock.now()],
        expired=[each for each in invitations if each.expires_at <= clock.now()],
    )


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


@member_view("GET", "POST")
def edit_profile(request: MemberRequest, slug: str) -> HttpResponse:
    """Set a territory's displayed name, language, logo, legal notice and senders."""
    territory = layout.enter_territory(request, slug)
    accounts_rules.check_coordinate(request.user, territory.pk)
    profile = profiles.find_profile(territory.pk)

    def save(data: dict[str, Any]) -> None:
        logo = data.pop("logo")
        removes_logo = data.pop("removes_logo", False)
        if logo or removes_logo:
            territories_actions.set_logo(territory=territory, logo=logo or None)
        if language := data.pop("language"):
            territories_actions.set_language(territory=territory, language=language)
        if "name" in request.POST:  # the released form posts only a logo
            territories_actions.save_profile(territory=territory, **data)

    initial = {**(model_to_dict(profile) if profile else {}), "name": territory.name}
    initial["language"] = territory.own_language or settings.LANGUAGE_CODE
    return form_page(
        request,
        ProfileForm,
        form_options={"territory": territory, "initial": initial},
        save=save,
        next_url=request.path,
        success=_("Change saved."),
        template="site/membership/profile.html",
        title=_("Name, language and legal notice"),
        lede=_("For your pages, documents and messages. An empty field takes the site's value."),
    )
