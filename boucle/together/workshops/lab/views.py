"""The standing panel's public page, each member's private page, and the coordinators' pages."""

from typing import Any

from django.contrib import messages
from django.core.paginator import Paginator
from django.db.models import Case, Count, Q, QuerySet, When
from django.forms import model_to_dict
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.commons.imports.views import Undo, import_page
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.form_pages import form_page, get_post_data
from boucle.foundation.core.forms import CommandForm
from boucle.foundation.core.params import parse_int
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.situations.views import layout
from boucle.together.consultations.views.facilitate.layout import get_coordinated_territory
from boucle.together.workshops.enums import LabGroup
from boucle.together.workshops.lab import actions, forms, imports, news, queries, representation
from boucle.together.workshops.models import Lab, LabActivity, LabMember

ACTIVITIES_PER_PAGE, MEMBERS_PER_PAGE, SUBJECTS_PER_PAGE = 8, 50, 10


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
    lab = _get_public_lab(request, slug)
    back = reverse("workshops:lab", args=[slug])
    form = forms.JoinForm(get_post_data(request), lab=lab, visitor=guard_actions.count_visitor(request))
    if not form.is_bound and not lab.is_recruiting:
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
    lab = member.lab
    command = CommandForm.parse(request)["do"]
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
        _build_context(request, lab, activities)
        | {"lab_member": member, "own": own, "own_subjects": member.subjects.all()},
    )


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def raise_subject(request: HttpRequest, secret: str) -> HttpResponseBase:
    """Let a panel member put a subject to the town."""
    member = or_404(queries.find_member(secret))
    layout.set_page_territory(request, member.lab.territory)
    return form_page(
        request,
        forms.SubjectForm,
        title=_("Raise a subject"),
        submit_label=_("Send"),
        save=lambda data: actions.raise_subject(member=member, **data),
        next_url=queries.build_private_path(member),
        cancel_url=queries.build_private_path(member),
        base_template=layout.PUBLIC_LAYOUT,
    )


@member_view("GET")
def dashboard(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List the standing panel's activities and their results."""
    territory, _user = get_coordinated_territory(request, slug)
    lab = Lab.objects.filter(territory=territory).first()
    context = _build_context(request, lab, queries.select_activities(lab)) | _build_tabs_context(lab) if lab else {}
    return render(request, "workshops/lab/dashboard.html", {"place": territory, **context})


@member_view("GET", "POST")
def edit_lab(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Create or describe a territory's standing panel."""
    territory, user = get_coordinated_territory(request, slug)
    lab = Lab.objects.filter(territory=territory).first() or Lab()
    wanted = "\n".join(f"{number} {name}" for name, number in lab.wanted)
    return form_page(
        request,
        forms.LabForm,
        form_options={"initial": model_to_dict(lab) | {"wanted": wanted}},
        title=_("Standing panel"),
        save=lambda data: actions.save_lab(territory=territory, user=user, **data),
        success=_("Your changes are saved."),
        next_url=reverse("workshops:lab_dashboard", args=[slug]),
    )


@member_view("GET", "POST")
def member_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List the standing panel's members, or those invited to `?activity=`. A POST confirms waiting sign-ups."""
    lab = _get_coordinated_lab(request, slug)
    if request.method == "POST":
        return _settle_waiting(request, lab)
    members = queries.select_members(lab).annotate(invitations=Count("activities"))
    activity = lab.activities.filter(pk=parse_int(request.GET.get("activity"), 0)).first()
    if activity:
        members = members.filter(pk__in=activity.invited.all())
    page = Paginator(members, MEMBERS_PER_PAGE).get_page(request.GET.get("page"))
    waiting = [] if activity else list(queries.select_waiting(lab)[:MEMBERS_PER_PAGE])
    lifecycle_actions.log_contact_access(contacts=[each.contact for each in [*page, *waiting]], reader=request.user)
    context = {
        "members": page,
        "waiting": waiting,
        "activity": activity,
        "profiles": representation.count_profiles(lab, members),
    }
    return render(request, "workshops/lab/members.html", _build_tabs_context(lab) | context)


@member_view("GET", "POST")
def import_members(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Import the standing panel's members."""
    lab = _get_coordinated_lab(request, slug)
    return import_page(
        request,
        imports.MemberImporter(lab, request.user),
        form=imports.MembersUploadForm,
        undo=Undo(
            LabMember,
            lambda ids: actions.remove_members(lab=lab, user=request.user, member_ids=ids),
            lambda member: member.contact.name,
        ),
        back_url=reverse("workshops:lab_members", args=[slug]),
        context={
            "title": _("Import panel members"),
            "lede": _("Columns: name, email, phone, group, occupation, profile. New members get their personal link."),
            "back_label": _("Members"),
        },
    )


@member_view("GET")
def subject_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List the subjects that panel members raised, the unanswered first."""
    lab = _get_coordinated_lab(request, slug)
    subjects = queries.select_subjects(lab).order_by(Case(When(answer="", then=0), default=1), "-pk")
    page = Paginator(subjects, SUBJECTS_PER_PAGE).get_page(request.GET.get("page"))
    return render(request, "workshops/lab/subjects.html", _build_tabs_context(lab) | {"subjects": page})


@member_view("GET", "POST")
def answer_subject(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Answer a panel member's subject."""
    subject = get_object_or_404(queries.select_subjects(_get_coordinated_lab(request, slug)), pk=number)
    lifecycle_actions.log_contact_access(contacts=[subject.member.contact], reader=request.user)
    back = reverse("workshops:lab_subjects", args=[slug])
    return form_page(
        request,
        forms.AnswerForm,
        form_options={"initial": model_to_dict(subject)},
        template="workshops/lab/answer.html",
        title=_("Answer a subject"),
        submit_label=_("Send"),
        guards_enter=True,
        subject=subject,
        save=lambda data: actions.answer_subject(subject=subject, user=request.user, **data),
        success=lambda reach: news.report_reach(request, reach),
        next_url=back,
        cancel_url=back,
    )


@member_view("GET", "POST")
def edit_member(request: MemberRequest, slug: str, number: int | None = None) -> HttpResponseBase:
    """Add, correct or remove a member of the standing panel."""
    lab = _get_coordinated_lab(request, slug)
    back = reverse("workshops:lab_members", args=[slug])
    member = None if number is None else get_object_or_404(queries.select_members(lab), pk=number)
    if member and CommandForm.parse(request)["do"] == "remove":
        actions.leave(member=member)
        messages.success(request, _("Removed."))
        return redirect(back)
    initial = (
        {**model_to_dict(member.contact), **model_to_dict(member, ["group", "role", "profile"]), "consent": True}
        if member
        else {}
    )
    form = forms.MemberForm(get_post_data(request), lab=lab, initial=initial)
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
    lab = _get_coordinated_lab(request, slug)
    back = reverse("workshops:lab_dashboard", args=[slug])
    return form_page(
        request,
        forms.InvitationForm,
        form_options={"lab": lab},
        title=_("Invite the panel"),
        lede=_("A consultation’s invitations go out once it is open."),
        submit_label=_("Invite"),
        guards_enter=True,
        save=lambda data: actions.invite(lab=lab, user=request.user, **data),
        success=lambda reach: news.report_reach(request, reach),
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
        success=lambda reach: news.report_reach(request, reach),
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
    lessons = queries.group_lessons([activity.contribution_id for activity in page])
    profiles = representation.count_profiles(lab, queries.select_members(lab))
    answers = Paginator(queries.select_subjects(lab).exclude(public_title=""), SUBJECTS_PER_PAGE)
    return {
        "lab": lab,
        "missing": [each for each in profiles if each.missing],
        "answers": answers.get_page(request.GET.get("answers")),
        "activities": page,
        "rows": [
            (activity, list(queries.list_changes(activity)), lessons[activity.contribution_id]) for activity in page
        ],
        "sizes": [(LabGroup(group).label, size) for group, size in sizes],
    }


def _build_tabs_context(lab: Lab) -> dict[str, Any]:
    return {
        "place": lab.territory,
        "lab": lab,
        "has_members": queries.select_members(lab).exists(),
        "waiting_count": queries.select_waiting(lab).count(),
        "unanswered_count": queries.select_subjects(lab).filter(answer="").count(),
    }


def _settle_waiting(request: MemberRequest, lab: Lab) -> HttpResponseBase:
    ticked = [parse_int(value, 0) for value in request.POST.getlist("waiting")]
    ids = [each.pk for each in queries.select_waiting(lab).filter(pk__in=ticked)]
    if not ids:
        messages.error(request, _("Tick at least one waiting person."))
    elif CommandForm.parse(request)["do"] == "remove":
        actions.remove_members(lab=lab, user=request.user, member_ids=ids)
        messages.success(request, _("Removed."))
    else:
        reach = actions.confirm_waiting(lab=lab, user=request.user, member_ids=ids)
        messages.success(request, news.report_reach(request, reach))
    return redirect(request.path)
