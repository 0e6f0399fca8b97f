"""List, add, download and delete a plan's attachments."""

from django.contrib import messages
from django.db.models.functions import Length
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import rules, views
from boucle.before.plans.attachments import actions
from boucle.before.plans.attachments.forms import AttachmentForm
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import downloads, form_pages, page_cache
from boucle.foundation.core.shortcuts import or_404


@member_view("GET", "POST")
def attachment_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List a plan's attachments for its crisis staff. Its managers can add one."""
    plan = views.get_readable_plan(request, slug)
    user = request.user
    rules.check_staff(plan, user)
    return form_pages.form_page(
        request,
        AttachmentForm,
        save=lambda data: actions.add_attachment(
            plan=plan, user=user, name=data["file"].name, content=data["file"].read()
        ),
        success=_("Your changes are saved."),
        next_url=reverse("plans:attachments", args=[plan.slug]),
        template="plans/attachments.html",
        renderer=views.render_plan_page,
        plan=plan,
        can_manage=rules.can_manage(plan, user),
        attachments=plan.attachments.defer("content").annotate(size=Length("content")),
    )


@member_view("GET")
def download_attachment(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Download an attachment, for crisis staff only."""
    plan = views.get_readable_plan(request, slug)
    rules.check_staff(plan, request.user)
    attachment = or_404(plan.attachments.filter(pk=number).first())
    # Never shown inline: an uploaded HTML or SVG file must not run on this site's origin.
    response = HttpResponse(bytes(attachment.content), content_type="application/octet-stream")
    return page_cache.mark_private(downloads.as_file(response, attachment.name))


@member_view("POST")
def delete_attachment(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Delete an attachment."""
    plan, user = views.get_managed_plan(request, slug)
    actions.delete_attachment(plan=plan, user=user, number=number)
    messages.success(request, _("The attachment is deleted."))
    return redirect("plans:attachments", plan.slug)
