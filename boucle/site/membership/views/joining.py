"""The page on which a group invites one of its communes."""

from django.http import Http404, HttpResponse
from django.utils.translation import gettext as _

from boucle.before.town.findings.queries import find_town_hall_fact
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock
from boucle.foundation.core.form_pages import form_page
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level
from boucle.site.membership.forms import InviteCommuneForm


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
