"""The standing panel's public page, each member's private page, and the coordinators' pages."""

from typing import Any

from django.contrib import messages
from django.core.paginator import Paginator
from django.db.models import Count, Q, QuerySet
from django.forms import model_to_dict
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.form_pages import form_page, get_post_data
from boucle.foundation.core.forms import CommandForm
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.situations.views import layout
from boucle.together.consultations.views.facilitate.layout import get_coordinated_territory
from boucle.together.workshops.enums import LabGroup
from boucle.together.workshops.lab import actions, forms, queries
from boucle.together.workshops.models import Lab, LabActivity

ACTIVITIES_PER_PAGE, MEMBERS_PER_PAGE, MAX_NAMES = 8, 50, 20


@require_safe
def lab_detail(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Show what a standing panel was asked, and what changed as a result."""
    lab = _get_public_lab(request, slug)
    activities = queries.select_activities(lab).filter(queries.match_public())
    return render(request, "workshops/lab/public.html", _build_context(request, lab, activities))


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def join_lab(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Ask to join a standing panel. The response is the same for an address that is already on it."""
    lab, back = _get_public_lab(request, slug), reverse("workshops:lab", args=[slug])
    form = forms.JoinForm(get_post_data(request), visitor=guard_rules.get_visitor(request))
    if form.is_bound:
        guard_actions.record_submission(network=form.visitor.network)
    elif not lab.is_recruiting:
        return redirect(back)
    return form_page(
        request,
        form,
        template="workshops/lab/join.html",
        title=_("Join the panel"),
        save=lambda data: actions.sign_up(lab=lab, **form.get_person()),
        next_url=f"{back}?asked",
        base="site/base.html",
        trail="workshops/lab/trail.html",
        must_prove=form.requires_proof,
        back=back,
        lab=lab,
    )


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def own_page(request: HttpRequest, secret: str) -> HttpResponseBase:
    """Show a panel member their invitations and the results, and let them confirm or leave."""
    member = or_404(queries.find_member(secret))
    lab, command = member.lab, CommandForm.parse(request)["do"]
    if command == "leave":
        actions.leave(member=member)
        return redirect(reverse("workshops:lab", args=[lab.territory.slug]) + "?left")
    if command == "confirm":
        actions.confirm(member=member)
        return redirect(request.path)
    layout.set_page_territory(request, lab.territory)
    own = set(member.activities.values_list("pk", flat=True))
    activities = queries.select_activities(lab).filter(queries.match_public() | Q(pk__in=own))
    return render(
        request,
        "workshops/lab/public.html",
        _build_context(request, lab, activities) | {"lab_member": member, "own": own},
    )


@member_view("GET")
def dashboard(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List the standing panel's activities and their results."""
    territory, _user = get_coordinated_territory(request, slug)
    lab = Lab.objects.filter(territory=territory).first()
    context = _build_context(request, lab, queries.select_activities(lab)) if lab else {}
    return render(request, "workshops/lab/dashboard.html", {"place": territory, **context})


@member_view("GET", "POST")
def edit_lab(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Create or describe a territory's standing panel."""
    territory, user = get_coordinated_territory(request, slug)
    return form_page(
        request,
        forms.LabForm,
        form_options={"initial": Lab.objects.filter(territory=territory).values().first()},
        title=_("Standing panel"),
        save=lambda data: actions.save_lab(territory=territory, user=user, **data),
        success=_("Your changes are saved."),
        next_url=reverse("workshops:lab_dashboard", args=[slug]),
    )


@member_view("GET")
def member_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List the standing panel's members."""
    lab = _get_coordinated_lab(request, slug)
    members = queries.select_members(lab).annotate(invitations=Count("activities"))
    page = Paginator(members, MEMBERS_PER_PAGE).get_page(request.GET.get("page"))
    lifecycle_actions.log_contact_access(contacts=[member.contact for member in page], reader=request.user)
    return render(request, "workshops/lab/members.html", {"place": lab.territory, "lab": lab, "members": page})


@member_view("GET", "POST")
def edit_member(request: MemberRequest, slug: str, number: int | None = None) -> HttpResponseBase:
    """Add, correct or remove a member of the standing panel."""
    lab, back = _get_coordinated_lab(request, slug), reverse("workshops:lab_members", args=[slug])
    member = None if number is None else get_object_or_404(queries.select_members(lab), pk=number)
    if member and CommandForm.parse(request)["do"] == "remove":
        actions.leave(member=member)
        messages.success(request, _("Removed."))
        return redirect(back)
    initial = (
        {**model_to_dict(member.contact), "group": member.group, "role": member.role, "consent": True} if member else {}
    )
    form = forms.MemberForm(get_post_data(request), initial=initial)
    return form_page(
        request,
        form,
        title=_("Panel member"),
        save=lambda data: actions.save_member(lab=lab, user=request.user, member=member, **form.get_person()),
        success=_("Your changes are saved."),
        next_url=back,
        cancel_url=back,
    )


@member_view("GET", "POST")
def invite(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Invite the standing panel to a consultation or a workshop."""
    lab, back = _get_coordinated_lab(request, slug), reverse("workshops:lab_dashboard", args=[slug])
    return form_page(
        request,
        forms.InvitationForm,
        form_options={"lab": lab},
        title=_("Invite the panel"),
        lede=_("A consultation’s invitations go out once it is open."),
        submit_label=_("Invite"),
        guards_enter=True,
        save=lambda data: actions.invite(lab=lab, user=request.user, **data),
        success=lambda reach: _format_reach(request, reach),
        next_url=back,
        cancel_url=back,
    )


@member_view("GET", "POST")
def report_outcome(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Tell the standing panel what one of its activities changed."""
    activity = get_object_or_404(queries.select_activities(_get_coordinated_lab(request, slug)), pk=number)
    back = reverse("workshops:lab_dashboard", args=[slug])
    return form_page(
        request,
        forms.OutcomeForm,
        form_options={"initial": {"outcome": activity.outcome}},
        title=_("Report back to the panel"),
        lede=str(activity),
        submit_label=_("Publish and email"),
        save=lambda data: actions.report_outcome(activity=activity, user=request.user, **data),
        success=lambda reach: _format_reach(request, reach),
        next_url=back,
        cancel_url=back,
    )


def _get_public_lab(request: HttpRequest, slug: str) -> Lab:
    lab = get_object_or_404(Lab.objects.select_related("territory"), territory__slug=slug)
    layout.set_page_territory(request, lab.territory)
    return lab


def _get_coordinated_lab(request: HttpRequest, slug: str) -> Lab:
    return get_object_or_404(Lab, territory=get_coordinated_territory(request, slug)[0])


def _build_context(request: HttpRequest, lab: Lab, activities: QuerySet[LabActivity]) -> dict[str, Any]:
    page = Paginator(activities, ACTIVITIES_PER_PAGE).get_page(request.GET.get("page"))
    sizes = queries.select_members(lab).order_by("-group").values_list("group").annotate(Count("pk"))
    return {
        "lab": lab,
        "activities": page,
        "rows": [(activity, list(queries.list_changes(activity))) for activity in page],
        "sizes": [(LabGroup(group).label, size) for group, size in sizes],
    }


def _format_reach(request: HttpRequest, reach: actions.Reach) -> str:
    if names := reach.without_email:
        warning = _("No email address, so contact them yourself: %(names)s")
        messages.warning(
            request, warning % {"names": ", ".join(names[:MAX_NAMES]) + ("…" if names[MAX_NAMES:] else "")}
        )
    return _("Saved. Members concerned: %(count)d.") % {"count": reach.people}
